import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.engine.sim.Player;
import bench.history.Journal;
import bench.run.TestOptions;
import bench.scenario.Scenario;
import bench.search.RecordedRun;
import bench.search.shrink.ShrinkResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A failure of Raft shrinks, although its elections go differently without any one of its operations. */
@Tag("slow")
class RunWindowsTest {
    private static final List<String> CHAOS =
            List.of(
                    ("-w lin-kv --node-count 3 --concurrency 2n --time-limit 20 "
                                    + "--rate 50 --nemesis partition --nemesis-interval 1 "
                                    + "--stress --chaos --latency 20 "
                                    + "--latency-dist exponential --require safety")
                            .split(" "));

    @TempDir private Path folder;

    private Player player(RaftBug bug) throws IOException {
        Path own = Files.createDirectory(folder.resolve(bug.name()));
        List<Path> files =
                List.of(Path.of(bug.writeTo(own, Shell.home())), Shell.home().resolve("lib/examples/Log.java"));
        return Scripts.compile(files, own).player(bug.name().toLowerCase(Locale.ROOT));
    }

    /** It has late messages, whose causes do not repeat it exactly. */
    private static RecordedRun failingRun(Player buggy) {
        return LongStream.rangeClosed(1, 50)
                .mapToObj(seed -> RecordedRun.of(Scripts.parse(CHAOS, seed), buggy))
                .filter(run -> run.result().cause().anomalies().contains("not-linearizable"))
                .filter(run -> !run.schedule().recordedMessageFaults().isEmpty())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void fewOperationsAreLeftWhichTheCorrectNodePasses() throws IOException {
        Player buggy = player(RaftBug.STALE_CANDIDATE);
        RecordedRun large = failingRun(buggy);
        ShrinkResult result = Shrinks.by(buggy).shrink(large).orElseThrow();
        String stored = new Scenario("", result.after(), List.of(), "").write();
        TestOptions small = Scripts.parse(Scripts.scenario(stored));

        assertTrue(result.operationsAfter() <= 10, stored);
        assertTrue(large.result().failsLike(buggy.play(small, Journal.NOBODY)), stored);
        assertFalse(player(RaftBug.NONE).play(small, Journal.NOBODY).asVariant().ending().isFailure(), stored);
    }

    /** The read is stale at once, and the logged timeout that must stay needs the last transaction. */
    @Test
    void aRunWithASymptomAfterItsViolationShrinksToo() throws IOException {
        Player buggy =
                Scripts.compile(List.of(Shell.home().resolve("tests/broken/txn_reads_from_a_copy.java")), folder)
                        .player("txn_reads_from_a_copy");
        RecordedRun large =
                RecordedRun.of(
                        Scripts.parse(
                                Scripts.scenario(
                                        """
                                        test -w txn-list-append --nodes n0,n1 --seed 1
                                        ----
                                        2 s  cut n0 | n1
                                        3 s  n0 txn [[:append 2 1]]
                                        4 s  n0 txn [[:append 1 1]]
                                        5 s  n1 txn [[:r 1 nil]]
                                        6 s  n1 txn [[:append 3 1]]
                                        8 s  heal
                                        """)),
                        buggy);
        assertEquals(3, Shrinks.by(buggy).shrink(large).orElseThrow().operationsAfter());
    }

    @Test
    void withoutTimeForExcerptsTheRunEndsAfterItsViolation() throws IOException {
        Player buggy = player(RaftBug.STALE_CANDIDATE);
        RecordedRun large = failingRun(buggy);
        ShrinkResult result = Shrinks.by(buggy).outOfTime().shrink(large).orElseThrow();

        assertTrue(result.operationsAfter() < result.operationsBefore());
        assertEquals(
                result.before().plan().calls().subList(0, result.operationsAfter()), result.after().plan().calls());
        assertTrue(large.result().failsLike(buggy.play(result.after(), Journal.NOBODY)));
    }
}
