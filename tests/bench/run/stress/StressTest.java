import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.history.Event;
import bench.history.History;
import bench.history.Journal;
import bench.history.Op;
import bench.net.Message;
import bench.run.TestOptions;
import bench.run.simulation.StartTimes;
import bench.run.stress.Stress;
import bench.scenario.Steps;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Under stress, clients ask at the same moment, messages are late, and partitions cut; and the node is still right. */
class StressTest {

    private static final Specimen GOSSIP =
            Specimen.in("good").stream()
                    .filter(specimen -> specimen.name().equals("gossip_everything"))
                    .findFirst()
                    .orElseThrow();

    private static TestOptions test(String options, long seed) {
        return Scripts.parse(List.of(options.split(" ")), seed);
    }

    private static Scripts.Run run(TestOptions test, Journal journal) {
        return Specimen.compiled().run(GOSSIP.name(), test, journal);
    }

    @Test
    void clientsAskInTheSameNanosecond() {
        TestOptions test = test("-w broadcast --node-count 5 --time-limit 5 --rate 50 --stress", 1);
        List<Long> times =
                run(test, Journal.NOBODY)
                        .outcome()
                        .history()
                        .invocations()
                        .filter(op -> !op.isFinal())
                        .map(Op::time)
                        .toList();
        assertTrue(times.size() - Set.copyOf(times).size() > times.size() / 2, "of " + times.size() + " operations");
    }

    /** A slow link would put the messages back in order. */
    @Test
    void linksAreSlowOnlyAtAConstantLatency() {
        assertTrue(hasSlowLinks("constant"));
        assertFalse(hasSlowLinks("exponential"));
    }

    private static boolean hasSlowLinks(String distribution) {
        Stress stress = Stress.of(test("-w broadcast --stress --latency 2 --latency-dist " + distribution, 1));
        RandomGenerator random = new SplittableRandom(1);
        return Stream.generate(() -> stress.messageDelays(random)).limit(100).anyMatch(delays -> delays.links() > 0);
    }

    /** The node gossips on a timer only, so each message between nodes shows a tick. */
    @Tag("slow")
    @Test
    void burstsMeetTimersAndKeepTheRate() {
        TestOptions test = test("-w broadcast --node-count 3 --time-limit 200 --rate 10 --stress", 1);
        TreeSet<Long> ticks = new TreeSet<>(Set.of(0L));
        List<Long> times =
                run(
                                test,
                                (nanos, event) -> {
                                    if (event instanceof Event.Send send
                                            && Message.isBetweenServers(send.src(), send.dest())) {
                                        ticks.add(nanos);
                                    }
                                })
                        .outcome()
                        .history()
                        .invocations()
                        .filter(op -> !op.isFinal())
                        .map(Op::time)
                        .toList();
        long met = times.stream().filter(nanos -> nanos - ticks.floor(nanos) < 10_000).distinct().count();
        assertTrue(met > 40, met + " of about 170 bursts");
        assertEquals(2_000, times.size(), 400);
    }

    @Test
    void aCutOutlastsTheLastBurst() {
        for (long seed = 1; seed <= 5; seed++) {
            History history =
                    run(
                                    test(
                                            "-w broadcast --node-count 3 --time-limit 2 --rate 10 --nemesis partition "
                                                    + "--nemesis-interval 3000 --stress",
                                            seed),
                                    Journal.NOBODY)
                            .outcome()
                            .history();
            List<Op> faults = history.ops().stream().filter(op -> !op.isClient()).toList();
            assertEquals(2e9, faults.getLast().time() - faults.getFirst().time(), 1e7, "seed " + seed);
        }
    }

    @Test
    void theTopologyMayBeLateAndIsAsLateInTheReplay() {
        Set<Long> tenths = new TreeSet<>();
        for (long seed = 1; seed <= 20; seed++) {
            TestOptions test = test("-w broadcast --node-count 2 --time-limit 1 --rate 10 --stress", seed);
            Steps steps = new Steps();
            History history = run(test, steps).outcome().history();
            tenths.add((history.ops().getFirst().time() - StartTimes.lastNanos(test)) / 100_000_000);
            assertEquals(
                    history.ops(),
                    run(test.withPlan(steps.plan(test, history)), Journal.NOBODY).outcome().history().ops());
        }
        assertEquals(Set.of(0L, 1L, 2L, 3L), tenths);
    }

    @Test
    void lateMessagesKeepTheOrderOfTheirLink() {
        Map<String, List<Long>> sent = new HashMap<>();
        Map<String, List<Long>> received = new HashMap<>();
        AtomicInteger late = new AtomicInteger();
        for (long seed = 1; seed <= 4; seed++) {
            sent.clear();
            received.clear();
            run(
                    test("-w broadcast --node-count 3 --time-limit 2 --rate 100 --stress", seed),
                    (_, event) -> {
                        switch (event) {
                            case Event.Send(long id, String src, String dest, _, _, _, _)
                                    when Message.isBetweenServers(src, dest) ->
                                    sent.computeIfAbsent(src + dest, _ -> new ArrayList<>()).add(id);
                            case Event.Recv(long id, String src, String dest)
                                    when Message.isBetweenServers(src, dest) ->
                                    received.computeIfAbsent(src + dest, _ -> new ArrayList<>()).add(id);
                            case Event.Late _ -> late.incrementAndGet();
                            default -> {}
                        }
                    });
            received.forEach((link, ids) -> assertEquals(sent.get(link).subList(0, ids.size()), ids, link));
        }
        assertTrue(late.get() > 0);
    }

    @Test
    void eachPartitionOfTwoNodesCutsThemApart() {
        TestOptions test =
                test(
                        "-w broadcast --node-count 2 --time-limit 40 --rate 1 --nemesis partition "
                                + "--nemesis-interval 1 --stress",
                        1);
        List<Op> cuts =
                run(test, Journal.NOBODY).outcome().history().ops().stream()
                        .filter(op -> op.f().equals("start-partition"))
                        .toList();
        assertTrue(cuts.size() > 5);
        cuts.forEach(cut -> assertFalse(cut.value().toString().contains("=[]"), cut.value().toString()));
    }

    /** Without their numbers: the nemesis may act before or after a client in the same nanosecond. */
    private static List<List<Object>> operations(Scripts.Run run) {
        return run.outcome()
                .history()
                .clientOps()
                .map(op -> List.<Object>of(op.time(), op.type(), op.process(), op.f(), "" + op.value()))
                .toList();
    }

    /** What was random is in the plan: clients' requests, partitions, and late messages. */
    @Test
    void aRecordedRunRepeatsItself() {
        TestOptions test =
                test(
                        "-w broadcast --node-count 3 --time-limit 2 --rate 50 --nemesis partition "
                                + "--nemesis-interval 1 --stress",
                        3);
        Steps steps = new Steps();
        Scripts.Run first = run(test, steps);
        Scripts.Run again = run(test.withPlan(steps.plan(test, first.outcome().history())), Journal.NOBODY);
        assertEquals(operations(first), operations(again));
    }

    @Test
    void aCounterIsReadAfterEachRound() {
        TestOptions test = test("-w g-counter --node-count 3 --time-limit 1 --rate 20 --stress", 1);
        List<Op> reads =
                Specimen.compiled()
                        .run("counter_in_lin_kv", test, Journal.NOBODY)
                        .outcome()
                        .history()
                        .invocations()
                        .filter(Op::isFinal)
                        .toList();
        assertEquals(8 * 3, reads.size());
    }
}
