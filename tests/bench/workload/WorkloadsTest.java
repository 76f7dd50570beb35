import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.history.Op;
import bench.net.nemesis.Fates.Latency;
import bench.workload.Broadcast;
import bench.workload.Broadcast.Topology;
import bench.workload.Counter;
import bench.workload.Echo;
import bench.workload.GSet;
import bench.workload.LinKv;
import bench.workload.OperationType;
import bench.workload.Settings;
import bench.workload.UniqueIds;
import bench.workload.Workload;
import bench.workload.generator.Generator;
import bench.workload.generator.Invocation;
import org.junit.jupiter.api.Test;

/** What clients ask in each workload, and how errors end their operations. */
class WorkloadsTest {

    private static List<String> nodes(int count) {
        return IntStream.range(0, count).mapToObj(i -> "n" + i).toList();
    }

    private static Settings settings(int nodes, int concurrency) {
        return new Settings(nodes(nodes), concurrency, Latency.NONE, "grid", null, 4, 16, List.of(), 0, Set.of());
    }

    private static Generator generator(Workload workload, long seed) {
        return workload.requests().official().create(new Random(seed));
    }

    private static Generator finalGenerator(Workload workload) {
        return workload.requests().finalPhase().orElseThrow().official().get();
    }

    private static List<Invocation> first(int count, Generator generator) {
        return Stream.generate(() -> generator.next(0, 0)).limit(count).toList();
    }

    @Test
    void aTopologyNamesEachNodesNeighbours() {
        assertEquals("{n0=[n1], n1=[n0, n2], n2=[n1]}", Topology.of("line", nodes(3)).toString());
        assertEquals("{n0=[n3, n1], n1=[n4, n2, n0], n2=[n1], n3=[n0, n4], n4=[n1, n3]}",
                Topology.of("grid", nodes(5)).toString());
        assertEquals("{n0=[n1, n2], n1=[n0, n3, n4], n2=[n0], n3=[n1], n4=[n1]}",
                Topology.of("tree", nodes(5)).toString());
        assertEquals("{n0=[n1, n2, n3], n1=[n0, n4], n2=[n0], n3=[n0], n4=[n1]}",
                Topology.of("tree3", nodes(5)).toString());
        assertEquals("{n0=[n1, n2], n1=[n0, n2], n2=[n0, n1]}", Topology.of("total", nodes(3)).toString());
    }

    @Test
    void aSingleNodeHasNoNeighbours() {
        assertEquals(Map.of(), Topology.of("line", nodes(1)));
        for (String shape : List.of("grid", "tree", "tree4", "total")) {
            assertEquals(Map.of("n0", List.of()), Topology.of(shape, nodes(1)));
        }
        assertThrows(IllegalArgumentException.class, () -> Topology.of("ring", nodes(3)));
    }

    @Test
    void aBroadcastBeginsByTellingTheTopology() {
        assertEquals("{\"type\":\"topology\",\"topology\":{\"n0\":[\"n1\"],\"n1\":[\"n0\"]}}",
                new Broadcast(settings(2, 2)).setup().orElseThrow().toString());
        assertEquals(Optional.empty(), new GSet(settings(2, 2)).setup());
    }

    @Test
    void halfOfASetsOperationsAreReadsAndTheOthersAddConsecutiveNumbers() {
        List<Invocation> invocations = first(10_000, generator(new Broadcast(settings(5, 5)), 1));
        List<Object> added = invocations.stream()
                .filter(invocation -> invocation.f().equals("broadcast")).map(Invocation::value).toList();
        assertEquals(LongStream.range(0, added.size()).boxed().toList(), added);
        assertEquals(5_000, added.size(), 200);
    }

    @Test
    void aCounterGoesBothWaysAndAGrowOnlyCounterReadsTwiceAsOftenAsItAdds() {
        List<Invocation> both = first(10_000, generator(new Counter(settings(3, 3), false), 1));
        assertEquals(LongStream.range(-5, 5).boxed().toList(), both.stream().map(Invocation::value)
                .filter(Long.class::isInstance).distinct().sorted().toList());
        List<Invocation> growing = first(10_000, generator(new Counter(settings(3, 3), true), 1));
        assertEquals(LongStream.range(0, 5).boxed().toList(), growing.stream().map(Invocation::value)
                .filter(Long.class::isInstance).distinct().sorted().toList());
        assertEquals(6_667, growing.stream().filter(i -> i.f().equals("read")).count(), 200);
    }

    @Test
    void theSameSeedAsksTheSame() {
        Settings settings = settings(3, 6);
        for (Workload workload : List.of(
                new Echo(settings), new GSet(settings), new Counter(settings, true), new LinKv(settings))) {
            assertEquals(first(100, generator(workload, 5)), first(100, generator(workload, 5)));
        }
    }

    @Test
    void atTheEndEachThreadReadsOnce() {
        Generator reads = finalGenerator(new Broadcast(settings(2, 2)));
        assertEquals(new Invocation("read", null, List.of("final?")), reads.next(1, 0));
        assertNull(reads.next(1, 0));
        assertFalse(reads.isDone());
        assertEquals(List.of("final?"), finalGenerator(new Counter(settings(2, 2), false)).next(0, 0).flags());
        assertEquals(List.of(), finalGenerator(new GSet(settings(2, 2))).next(0, 0).flags(), "as with Maelstrom");
        reads.next(0, 0);
        assertTrue(reads.isDone());
        assertEquals(Optional.empty(), new LinKv(settings(2, 4)).requests().finalPhase());
    }

    @Test
    void errorsEndOperationsAsWithMaelstrom() {
        for (Workload workload : List.of(new Broadcast(settings(1, 2)), new LinKv(settings(1, 2)))) {
            assertTrue(workload.operation("read").hasFailed(false));
            OperationType write = workload.operation(workload instanceof LinKv ? "write" : "broadcast");
            assertFalse(write.hasFailed(false));
            assertTrue(write.hasFailed(true));
        }
        for (Workload workload : List.of(new GSet(settings(1, 1)), new Counter(settings(1, 1), true))) {
            assertFalse(workload.operation("read").hasFailed(true));
        }
        assertTrue(new Echo(settings(1, 1)).operation("echo").hasFailed(true));
        assertFalse(new UniqueIds(settings(1, 1)).operation("generate").hasFailed(false));
    }

    @Test
    void linKvsFirstThreadsReadAndEachGroupHasAKeyUntilTwentyProcessesUsedIt() {
        Generator generator = generator(new LinKv(settings(2, 8)), 1);
        assertEquals(new Invocation("read", Arrays.asList(0L, null)), generator.next(1, 0));
        assertEquals(0L, ((List<?>) generator.next(3, 0).value()).getFirst());
        assertFalse(generator.next(4, 0).f().equals("read"), "as with Maelstrom, other groups do not read");
        for (int crashed = 0; crashed < 16; crashed++) {
            assertEquals(1L, ((List<?>) generator.next(5, 0).value()).getFirst());
            generator.update(5, new Op(crashed, 0, Op.Type.INFO, 5, "write", List.of(1L, 1L), null, List.of()));
        }
        assertEquals(1L, ((List<?>) generator.next(5, 0).value()).getFirst());
        generator.update(5, new Op(16, 0, Op.Type.INFO, 5, "write", List.of(1L, 1L), null, List.of()));
        assertEquals(2L, ((List<?>) generator.next(5, 0).value()).getFirst());
        assertEquals(0L, ((List<?>) generator.next(0, 0).value()).getFirst());
    }

    @Test
    void anOperationOfAnotherWorkloadIsAnError() {
        Op add = new Op(0, 0, Op.Type.INVOKE, 0, "add", 1L, null, List.of());
        assertEquals("Broadcast.operations() lacks the operation add", assertThrows(IllegalArgumentException.class,
                () -> new Broadcast(settings(1, 1)).accesses(add)).getMessage());
    }

    @Test
    void linKvWantsTwoWorkersForEachNode() {
        assertTrue(assertThrows(IllegalArgumentException.class, () -> new LinKv(settings(3, 3)))
                .getMessage().contains("--concurrency 2n"));
        assertThrows(IllegalArgumentException.class, () -> new LinKv(settings(11, 22)));
        assertEquals(1_000, new LinKv(settings(1, 2)).timeoutMillis());
    }
}
