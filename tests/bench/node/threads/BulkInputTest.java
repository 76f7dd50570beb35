import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.engine.sim.Player;
import bench.history.Cause;
import bench.history.Event;
import bench.history.Journal;
import bench.node.threads.BulkRead;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With {@code --bulk-input}, a node that discards its reader fails, and every correct way to read stdin passes. */
@Tag("slow")
class BulkInputTest {
    private static final String BUGGY =
            Shell.home().resolve("tests/broken/threads/echo_with_a_scanner_per_line.java").toString();
    private static final String TEST =
            "-w echo --node-count 1 --concurrency 4 --time-limit 5 --rate 20 --stress --require liveness";
    private static final String BULK_READ = "one read returns 2 lines: echo, echo";

    /** An echo node, into which a test puts its loop over stdin. */
    private static final String NODE =
            """
            import tools.jackson.databind.JsonNode;
            import tools.jackson.databind.json.JsonMapper;
            import tools.jackson.databind.node.ObjectNode;
            JsonMapper json = new JsonMapper();
            BufferedReader reader = new BufferedReader(new InputStreamReader(System.in));
            void main() throws Exception {
                %s
            }
            void answer(String line) {
                answer(json.readTree(line));
            }
            void answer(JsonNode request) {
                ObjectNode body = (ObjectNode) request.get("body");
                body.put("type", body.get("type").asString() + "_ok").set("in_reply_to", body.remove("msg_id"));
                body.remove(List.of("node_id", "node_ids"));
                var reply = Map.of("src", request.get("dest"), "dest", request.get("src"), "body", body);
                IO.println(json.writeValueAsString(reply));
            }
            """;

    @TempDir Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "while (true) answer(reader.readLine());",
                "while (true) answer(IO.readln());",
                "reader.lines().forEach(this::answer);",
                "var in = new Scanner(System.in); while (in.hasNextLine()) answer(in.nextLine());",
                "var in = json.readerFor(JsonNode.class).<JsonNode>readValues(System.in);"
                        + "while (in.hasNext()) answer(in.next());",
                "var in = json.createParser(System.in);"
                        + "while (in.nextToken() != null) answer(in.<JsonNode>readValueAsTree());",
                "while (true) { if (reader.ready()) answer(reader.readLine()); else Thread.sleep(5); }",
                "var in = new BufferedInputStream(System.in); var line = new StringBuilder();"
                        + "while (true) { int c = in.read(); if (c != 10) { line.append((char) c); continue; }"
                        + "answer(line.toString()); line.setLength(0); }",
                "while (true) { Thread.sleep(5); byte[] all = System.in.readNBytes(System.in.available());"
                        + "new String(all).lines().forEach(this::answer); answer(reader.readLine());"
                        + "while (reader.ready()) answer(reader.readLine()); }",
                "var queue = new LinkedBlockingQueue<String>();"
                        + "new Thread(() -> { while (true) queue.add(IO.readln()); }).start();"
                        + "while (true) answer(queue.take());",
                "var pool = Executors.newFixedThreadPool(3);"
                        + "while (true) { String line = reader.readLine(); pool.execute(() -> answer(line)); }"
            })
    void aCorrectNodePassesAndEachReplyIsAttributedToItsRequest(String loop) throws IOException {
        List<Event> events = runValid(loop);
        assertTrue(events.stream().anyMatch(BulkInputTest::isBulkRead));

        Map<String, Long> requestByClient = new HashMap<>();
        for (Event event : events) {
            if (event instanceof Event.Send send && send.dest().equals("n0")) {
                requestByClient.put(send.src(), send.id());
            } else if (event instanceof Event.Send reply) {
                assertEquals(new Cause.Arrival(requestByClient.get(reply.dest())), reply.attribution().owner());
            }
        }
    }

    @Test
    void aNodeThatTakesEachReadForWholeLinesFails() throws IOException {
        String loop =
                "byte[] buffer = new byte[4096];"
                        + "while (true) new String(buffer, 0, System.in.read(buffer)).lines().forEach(this::answer);";
        TestOptions lineByLine = Scripts.parse(List.of(TEST.split(" ")), 1);
        Player node = new RacyNode("reading_node", NODE.formatted(loop)).build(folder);

        assertTrue(node.play(lineByLine, Journal.NOBODY).reason().isValid());
        assertTrue(node.play(lineByLine.with(TestOption.BULK_INPUT, true), Journal.NOBODY).ending().isFailure());
    }

    @Test
    void aNodeThatReadsSingleBytesNeverGetsTwoLines() throws IOException {
        String loop =
                "var line = new StringBuilder(); while (true) { int c = System.in.read();"
                        + "if (c != 10) { line.append((char) c); continue; }"
                        + "answer(line.toString()); line.setLength(0); }";
        assertFalse(runValid(loop).stream().anyMatch(BulkInputTest::isBulkRead));
    }

    @Test
    void theSearchShrinksAndExplainsALostLine() throws IOException {
        Shell.Result search = searchLevel1("1");
        assertEquals(1, search.status(), search::toString);
        assertTrue(
                search.out().contains("operations to 2") && search.out().contains("On the stdin of n0"), search.out());

        String repeat = search.out().lines().filter(line -> line.startsWith("Repeat")).findFirst().orElseThrow();
        String[] arguments = repeat.replaceFirst("Repeat +maelstrom ", "").split(" ");
        assertEquals(1, MaelstromCommand.run(folder, arguments).status());

        Shell.Result replay = MaelstromCommand.run(folder, "test", "--scenario", storedScenario(), "--bin", BUGGY);
        assertTrue(replay.out().contains("Invalid") && replay.out().contains(BULK_READ), replay::toString);
    }

    /** Gives the buggy node a whole search, which tests do not get by default. */
    private Shell.Result searchLevel1(String seed) {
        Shell shell = Shell.in(folder).with("MAELSTROM_OTHER_RUNS", "");
        return MaelstromCommand.run(shell, "challenge", "1", BUGGY, "--search-seed", seed);
    }

    /** Runs the node with this loop under bulk input, asserts that the run is valid, and returns its events. */
    private List<Event> runValid(String loop) throws IOException {
        TestOptions options = Scripts.parse(List.of(TEST.split(" ")), 1).with(TestOption.BULK_INPUT, true);
        List<Event> events = new ArrayList<>();
        RacyNode node = new RacyNode("reading_node", NODE.formatted(loop));
        RunResult result = node.build(folder).play(options, (_, event) -> events.add(event));
        assertTrue(result.reason().isValid(), result.reason()::toString);
        return events;
    }

    private String storedScenario() throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve(".maelstrom-failures"))) {
            return files.map(Path::toString).filter(name -> name.endsWith(".scenario")).findFirst().orElseThrow();
        }
    }

    private static boolean isBulkRead(Event event) {
        return event instanceof Event.Log log && BulkRead.fromLogLine(log.line()).isPresent();
    }
}
