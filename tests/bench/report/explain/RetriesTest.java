import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A request that times out while its node retries is explained with the count and the line. */
@Tag("slow")
class RetriesTest {

    private static final String NODE =
            """
            //JAVA 25+
            //DEPS tools.jackson.core:jackson-databind:3.3.1
            //SOURCES %s
            record Echo(Object echo) {}
            void main(String[] args) {
                Maelstrom.serve(node -> node.on(Echo.class, request -> {
                    for (int i = 0; i < Integer.parseInt(args[0]); i++) {
                        try {
                            node.linKv().cas("lock", i, -1);
                        } catch (Maelstrom.RpcError e) {
                            node.sleep(100);
                        }
                    }
                    node.sleep(60_000);
                    return request;
                }));
            }
            """;

    @TempDir private Path folder;

    private String explanation(int tries) throws IOException {
        Files.writeString(folder.resolve("lock.java"), NODE.formatted(Shell.home().resolve("lib/Maelstrom.java")));
        return MaelstromCommand.run(
                        folder,
                        "test",
                        "-w",
                        "echo",
                        "--bin",
                        "lock.java",
                        "--node-count",
                        "1",
                        "--concurrency",
                        "2",
                        "--time-limit",
                        "2",
                        "--seed",
                        "1",
                        "--",
                        String.valueOf(tries))
                .out();
    }

    @Test
    void onlyTheTriesOfTheOperationUntilItsTimeoutCount() throws IOException {
        String out = explanation(1_000);
        assertTrue(out.matches("(?s).*retrying.*error 20 from lin-kv 33 times.*1 other operation.*"), out);
        assertTrue(out.contains("to lin-kv at lock.java:9"), out);
    }

    @Test
    void retriesThatEndedEarlyDoNotExplainATimeout() throws IOException {
        String out = explanation(10);
        assertTrue(out.contains("error 0"), out);
        assertFalse(out.contains("retrying"), out);
    }
}
