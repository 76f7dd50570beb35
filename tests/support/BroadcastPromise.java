import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import module java.base;
import bench.history.Op;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What both solutions of the broadcast promise: the page, and the one with the fewest messages. */
abstract class BroadcastPromise extends ScriptPromise {

    static final int SEEDS = 5;

    BroadcastPromise(String file) {
        super(file);
    }

    /** A killed node loses what only it had; of all else, every node that is there in the end has the same. */
    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"2, kill", "3, 'kill,loss'", "5, 'kill,partition'", "9, 'kill,partition,loss,reorder'"})
    void afterKillsAllHaveTheSameInTheEnd(int nodes, String faults) {
        List<String> options =
                List.of(
                        "-w",
                        "broadcast",
                        "--node-count",
                        Integer.toString(nodes),
                        "--time-limit",
                        "20",
                        "--rate",
                        "20",
                        "--latency",
                        "50",
                        "--nemesis",
                        faults,
                        "--nemesis-interval",
                        "3");
        for (int seed = 1; seed <= SEEDS; seed++) {
            List<Op> ops = scripts.run("broadcast", options, seed).outcome().history().ops();
            List<Set<?>> finalReads =
                    ops.subList(ops.size() - 2 * nodes, ops.size()).stream()
                            .filter(op -> op.isOk() && op.f().equals("read"))
                            .<Set<?>>map(op -> new HashSet<>((List<?>) op.value()))
                            .toList();
            assertEquals(nodes, finalReads.size(), "seed " + seed + ": not all answer");
            assertFalse(finalReads.getFirst().isEmpty(), "seed " + seed + ": nothing is there");
            assertEquals(1, new HashSet<>(finalReads).size(), "seed " + seed + ": not equal");
        }
    }
}
