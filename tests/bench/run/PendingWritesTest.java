import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.history.Journal;
import bench.run.result.RunResult;
import bench.scenario.Scenario;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A write whose client has timed out may take effect between the audit's reads of two nodes. */
class PendingWritesTest {

    private static Scripts scripts;

    /** The data is in lin-kv. The write of a 2 waits until the audit has read its key on n0, and n1 reads later. */
    @BeforeAll
    static void compile(@TempDir Path folder) throws IOException {
        Path script =
                Files.writeString(
                        folder.resolve("script.java"),
                        """
                        final Maelstrom.Host host = Maelstrom.HOST.get(); // the helper itself sends no late reply
                        final String reply = "{'src':'n0','dest':'c4','body':{'type':'txn_ok','in_reply_to':2}}";
                        int reads;
                        void main(String[] args) {
                            Maelstrom.serve(node -> new Registers(node) {
                                Object read(Object key) {
                                    node.sleep(node.id().equals("n0") ? 1 : 500);
                                    long stored = node.linKv().readOr("key", 0L);
                                    reads++;
                                    return database.getOrDefault(key, stored);
                                }
                                void write(Object key, Object value) {
                                    boolean waits = value.toString().equals("2");
                                    if (waits && args[0].equals("local")) database.put(key, value);
                                    while (waits && reads == 0) node.sleep(50);
                                    if (database.isEmpty()) node.linKv().write("key", value);
                                    if (waits && args[0].equals("replies")) host.send(reply.replace('\\'', '"'));
                                }
                            });
                        }
                        """);
        scripts = Scripts.compile(List.of(script, Shell.home().resolve("tests/broken/Registers.java")), folder);
    }

    @ParameterizedTest
    @CsvSource({"replies, valid", "silent, valid", "local, invalid: diverged-replicas"})
    void onlyALastingDifferenceIsDivergence(String behaviour, String expected) {
        Scenario scenario =
                Scripts.scenario(
                        """
                        test -w txn-rw-register --node-count 2 --consistency-models read-committed
                        ----
                        2 s  n0 txn [[:w 1 1]]
                        3 s  n1 txn [[:r 1 nil]]
                        4 s  n0 txn [[:w 1 2]]
                        """);
        RunResult run = scripts.run("script", Scripts.parse(scenario), List.of(behaviour), Journal.NOBODY).outcome();
        assertEquals(expected, run.reason().toString());
    }
}
