import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The trace of a race shows both threads. */
@Tag("slow")
class RaceTraceTest {
    /** A value is lost if the timer takes the batch away between the reader's {@code get} and {@code add}. */
    private static final String NODE =
            """
            //JAVA 25+
            //DEPS tools.jackson.core:jackson-databind:3.3.1
            import tools.jackson.databind.JsonNode;
            import tools.jackson.databind.json.JsonMapper;

            JsonMapper json = new JsonMapper();
            Set<Long> values = new ConcurrentSkipListSet<>();
            AtomicReference<Queue<Long>> batch = new AtomicReference<>(new ConcurrentLinkedQueue<>());

            void commit() {
                values.addAll(batch.getAndSet(new ConcurrentLinkedQueue<>()));
            }

            void main() {
                var timer = Executors.newSingleThreadScheduledExecutor();
                timer.scheduleAtFixedRate(this::commit, 9, 9, TimeUnit.MILLISECONDS);
                for (String line = IO.readln(); line != null; line = IO.readln()) {
                    JsonNode request = json.readTree(line);
                    JsonNode body = request.get("body");
                    String type = body.get("type").asString();
                    var reply = new HashMap<String, Object>(Map.of("type", type + "_ok"));
                    reply.put("in_reply_to", body.get("msg_id"));
                    if (type.equals("broadcast")) {
                        batch.get().add(body.get("message").asLong());
                    } else if (type.equals("read")) {
                        reply.put("messages", values);
                    }
                    var message = Map.of("src", request.get("dest"), "dest", request.get("src"), "body", reply);
                    IO.println(json.writeValueAsString(message));
                }
                System.exit(0);
            }
            """;

    @TempDir private Path folder;

    @Test
    void aTimerThatRunsDuringAStallIsShownAlthoughItSendsNothing() throws IOException {
        Files.writeString(folder.resolve("node.java"), NODE);
        String command = "test -w broadcast --node-count 1 --time-limit 3 --rate 20 --bin node.java --search-seed 1";
        Shell.Result result = MaelstromCommand.run(folder, command.split(" "));

        assertEquals(1, result.status(), result::toString);
        long timerLine = NODE.substring(0, NODE.indexOf("getAndSet")).lines().count();
        String inOrder = "(?s).*is stalled for.*node\\.java:" + timerLine + ".*n0 → A +broadcast_ok.*";
        assertTrue(result.out().matches(inOrder), result::out);
    }
}
