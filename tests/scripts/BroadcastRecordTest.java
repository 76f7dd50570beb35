import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.check.Status;
import bench.course.Catalogue;
import bench.history.Op;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What lib/records/broadcast.java promises beyond the challenges. */
@Tag("slow")
class BroadcastRecordTest extends BroadcastPromise {

    private static final int NODES = 9;
    private static final int LAST = NODES - 1;

    BroadcastRecordTest() {
        super("lib/records/broadcast");
    }

    /** On some seeds, much news comes up in the very millisecond of a flush; it must not cause a second one. */
    @Test
    void theLongestPeriodOf3dTakesLessThanAMessageForEachOperation() throws IOException {
        Command command = Command.of(Catalogue.require("3d"), "--max-msgs-per-op", "1").withArgs(List.of("480"));
        for (int seed = 1; seed <= 2 * SEEDS; seed++) {
            Scripts.Run run = command.run(scripts, seed);
            assertEquals(Status.VALID, run.ending(), "seed " + seed + ": " + run.complaints());
        }
    }

    /** The rest of the 600 ms is for the pauses of real processes. */
    @Test
    void readsMissAValueForHalfASecondAtMost() {
        assertValid(
                "broadcast",
                "-w broadcast --node-count 25 --time-limit 20 --rate 100 --latency 100 "
                        + "--max-msgs-per-op 1.15 --max-median 400 --max-latency 501");
    }

    @Test
    void aNodeWarmsUpWithAGossipThatAddsNoValue() {
        String options = "-w broadcast --node-count 1";
        assertEquals(List.of("gossip"), serverMessages("broadcast", options, "2 s n0 read nil"));
        assertEquals(List.of(), play("broadcast", options, "2 s n0 read nil").ops().getLast().value());
    }

    /** Ways to cut a network for good, in which all nodes but perhaps the hub can reach each other through others. */
    enum Shape {
        THE_HUB_IS_CUT_OFF((a, b) -> a != 0 && b != 0),
        THE_HUB_SEES_ONE_LEAF((a, b) -> Math.min(a, b) != 0 || Math.max(a, b) == LAST),
        ONE_LEAF_SEES_ONLY_ANOTHER((a, b) -> Math.max(a, b) != LAST || Math.min(a, b) == 1),
        ALL_SEE_ONLY_THE_LAST((a, b) -> Math.max(a, b) == LAST),
        THE_HUB_IS_DEAF_TO_ONE_LEAF((from, to) -> from != LAST || to != 0),
        A_LINE((a, b) -> Math.abs(a - b) == 1),
        A_RING_IN_WHICH_NO_TWO_SEE_THE_SAME((a, b) -> Math.min(Math.abs(a - b), NODES - Math.abs(a - b)) <= 2);

        private final BiPredicate<Integer, Integer> isLink;

        Shape(BiPredicate<Integer, Integer> isLink) {
            this.isLink = isLink;
        }

        /** For each node, those that it does not hear, such as {@code "n0" ["n1" "n2"]}. */
        private String cut() {
            return IntStream.range(0, NODES)
                    .mapToObj(to ->
                            "\"n"
                                    + to
                                    + "\" "
                                    + IntStream.range(0, NODES)
                                            .filter(from -> from != to && !isLink.test(from, to))
                                            .mapToObj(from -> "\"n" + from + "\"")
                                            .collect(Collectors.joining(" ", "[", "]")))
                    .collect(Collectors.joining(" ", "1 s cut {", "}\n"));
        }
    }

    @ParameterizedTest
    @EnumSource
    void valuesFindAWayAroundACutThatNeverHeals(Shape shape) {
        int first = shape == Shape.THE_HUB_IS_CUT_OFF ? 1 : 0;
        Set<Long> values = LongStream.range(first, NODES).boxed().collect(Collectors.toSet());
        String steps =
                shape.cut()
                        + values.stream()
                                .map("1.10%1$d s n%1$d broadcast %1$d; 16.00%1$d s n%1$d read nil;"::formatted)
                                .collect(Collectors.joining());
        String options = "-w broadcast --latency 100 --nemesis partition --node-count " + NODES + " --seed ";
        for (int seed = 1; seed <= SEEDS; seed++) {
            List<Op> reads =
                    play("broadcast", options + seed, steps).ops().stream()
                            .filter(op -> op.isOk() && op.f().equals("read"))
                            .toList();
            assertEquals(values.size(), reads.size(), "seed " + seed);
            for (Op read : reads) {
                assertEquals(
                        values,
                        new HashSet<>((List<?>) read.value()),
                        "seed " + seed + ", read by process " + read.process());
            }
        }
    }
}
