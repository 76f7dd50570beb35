import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The replay of a long run does not copy a large state after each line, but still explains the failing step. */
@Tag("slow")
class LargeStateTest {

    /** Its 900th reply is wrong. */
    private static final String SCRIPT =
            """
            //DEPS tools.jackson.core:jackson-databind:3.3.1
            //SOURCES %s
            record Echo(Object echo) {} record EchoOk(Object echo) {}
            final Map<Integer, Object> texts = new HashMap<>();
            void main() { Maelstrom.serve(node -> node.on(Echo.class, request -> {
                texts.put(texts.size() + 1, "seen");
                return new EchoOk(texts.size() == 900 ? "wrong" : request.echo());
            })); }
            """;

    @Test
    void theFailingStepKeepsItsChangeAndItsLine(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("node.java"), SCRIPT.formatted(Shell.home().resolve("lib/Maelstrom.java")));

        String command = "test -w echo --bin node.java --node-count 1 --rate 200 --time-limit 6 --seed 1 --json r.json";
        String screen = MaelstromCommand.run(folder, command.split(" ")).toString();

        JsonNode findings = JsonMapper.shared().readTree(folder.resolve("r.json")).path("findings");
        JsonNode failing = findings.at("/0/trace/steps").valueStream().toList().getLast();
        assertEquals(6, failing.path("changed-at").path("n0.texts[900]: none → \"seen\"").path("line").asInt(), screen);
        assertEquals("node.java", findings.at("/0/source/0/file").asString());
        assertEquals("source-lines-missing", findings.at("/1/code").asString(), screen);
        assertTrue(findings.at("/1/title").asString().contains("main steps"), screen);
    }

    /** Keeps each value in a file of its own, which it does not sync. */
    private static final String FILE_FOR_EACH_VALUE =
            """
            //DEPS tools.jackson.core:jackson-databind:3.3.1
            //SOURCES %s
            record Topology() {} record TopologyOk() {} record Read() {} record ReadOk(Set<Long> messages) {}
            record Broadcast(long message) {} record BroadcastOk() {}
            final Set<Long> values = new TreeSet<>();
            void main() { Maelstrom.serve(node -> {
                for (File file : node.disk().toFile().listFiles(each -> each.length() > 0)) {
                    values.add(Long.valueOf(file.getName()));
                }
                node.on(Topology.class, _ -> new TopologyOk());
                node.on(Read.class, _ -> new ReadOk(values));
                node.on(Broadcast.class, request -> {
                    store(node.disk().resolve("" + request.message()));
                    values.add(request.message());
                    return new BroadcastOk();
                });
            }); }
            void store(Path file) {
                try { Files.writeString(file, "1"); } catch (IOException e) { throw new UncheckedIOException(e); }
            }
            """;

    @Test
    void manyFilesDoNotCostTheTraceItsLines(@TempDir Path folder) throws IOException {
        Path helper = Shell.home().resolve("lib/Maelstrom.java");
        Files.writeString(folder.resolve("node.java"), FILE_FOR_EACH_VALUE.formatted(helper));

        String load = "test -w broadcast --bin node.java --node-count 1 --rate 200 --time-limit 40 --require safety";
        String faults = " --nemesis kill --nemesis-interval 5 --power-loss --seed 1";
        JsonResult result = JsonResult.run(folder, (load + faults).split(" "));
        assertEquals("node.java", result.json().at("/findings/0/source/0/file").asString(""), result::toString);
    }
}
