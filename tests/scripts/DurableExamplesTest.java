import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.check.Status;
import bench.history.Op;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The examples with a disk survive a power failure, also one that tears a synced write, as no run does. */
class DurableExamplesTest extends ScriptPromise {

    record Broadcast(long message) {}

    record Read() {}

    DurableExamplesTest() {
        super("lib/examples/write_ahead", "lib/examples/majority", "lib/examples/plain_raft");
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"write_ahead, broadcast", "majority, lin-kv", "plain_raft, lin-kv"})
    void aRunWithPowerLossIsValid(String name, String workload) {
        String options =
                "-w "
                        + workload
                        + " --node-count 3 --concurrency 2n --time-limit 10 --rate 20 --nemesis kill "
                        + "--nemesis-interval 1 --power-loss";
        assertEquals(Status.VALID, scripts.run(name, List.of(options.split(" ")), 1).ending());
    }

    @Test
    void aClusterCanLosePower() {
        try (var cluster = cluster("write_ahead").powerLoss().start()) {
            cluster.request("n0", new Broadcast(7));
            cluster.restart("n0");
            assertEquals("[7]", cluster.request("n0", new Read()).path("messages").toString());
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    write_ahead | broadcast | broadcast %d  | read nil     | [];[12];[12, 34]
                    majority    | lin-kv    | write [1 %d]  | read [1 nil] | [1, null];[1, 12];[1, 34]
                    plain_raft  | lin-kv    | write [1 %d]  | read [1 nil] | [1, null];[1, 12];[1, 34]
                    """)
    void aFileThatIsCutAtAnyByteGivesAnEarlierState(
            String name, String workload, String write, String read, String states, @TempDir Path folder)
            throws IOException {
        String head = "test -w " + workload + " --nodes n0 --concurrency 2n --seed 1\n----\n";
        Path whole = Files.createDirectory(folder.resolve("whole"));
        scripts.playOnDisk(name, whole, head + "3 s n0 " + write.formatted(12) + "\n4 s n0 " + write.formatted(34));
        byte[] bytes = Files.readAllBytes(whole.resolve("n0"));

        List<String> seen = new ArrayList<>();
        for (int length = 0; length <= bytes.length; length++) {
            Path disk = Files.createDirectory(folder.resolve("cut" + length));
            Files.write(disk.resolve("n0"), Arrays.copyOf(bytes, length));
            List<String> reads =
                    scripts.playOnDisk(
                                    name,
                                    disk,
                                    head
                                            + """
                                            3 s n0 %s
                                            4 s n0 %s
                                            5 s kill n0
                                            6 s restart
                                            8 s n0 %1$s
                                            """
                                                    .formatted(read, write.formatted(56)))
                            .clientOps()
                            .filter(op -> !op.isInvoke() && op.f().equals("read"))
                            .map(Op::value)
                            .map(String::valueOf)
                            .toList();
            assertTrue(reads.getLast().matches(".*\\b56]"), "after a cut at " + length + ": " + reads);
            if (seen.isEmpty() || !seen.getLast().equals(reads.getFirst())) {
                seen.add(reads.getFirst());
            }
        }
        assertEquals(states, String.join(";", seen));
    }
}
