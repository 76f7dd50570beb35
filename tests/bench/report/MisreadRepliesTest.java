import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A misread reply leads only if the failure needed it. The whole run of the JSON agrees with the shrunk one. */
@Tag("slow")
class MisreadRepliesTest {

    /** A set and a counter that copy each change to all peers. */
    private static final String SCRIPT =
            """
            //DEPS tools.jackson.core:jackson-databind:3.2.4
            //SOURCES %s
            record Add(Optional<Long> element, Optional<Long> delta) {} record AddOk() {}
            record Read() {} record ReadOk(Object value) {}
            record Copy(String id, long value) {} record CopyOk(boolean isNew) {}
            record Ack() {} record Busy() {} record Done() {}
            final Map<String, Long> seen = new TreeMap<>();
            Object keep(Copy copy, Object reply) { seen.put(copy.id(), copy.value()); return reply; }
            void main() { Maelstrom.serve(node -> {
                node.on(Read.class, _ -> new ReadOk(%s));
                node.on(Copy.class, copy -> %s);
                node.on(Add.class, add -> {
                    var copy = new Copy(node.id() + seen.size(), add.element().or(add::delta).get());
                    node.peers().forEach(peer -> node.after(0, () -> {
                        do {
                            try {
                                node.rpc(peer, copy, Done.class, 500);
                                return;
                            } catch (Maelstrom.RpcError e) { }
                        } while (%s);
                    }));
                    return keep(copy, new AddOk());
                });
            }); }
            """;

    @TempDir private Path folder;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    lost        | g-set     | false | keep(copy, new CopyOk(true))
                    lost        | g-set     | false | keep(copy, new Ack())
                    lost        | g-set     | false | keep(copy, seen.size() < 3 ? new Ack() : new Done())
                    lost        | g-set     | true  | new CopyOk(true)
                    misuse      | g-set     | true  | new Busy()
                    misuse      | g-set     | true  | copy.value() > 3 ? new Busy() : keep(copy, new Done())
                    wrong-total | g-counter | false | keep(copy, new Ack())
                    misuse      | g-counter | true  | copy.value() == 3 ? new Busy() : keep(copy, new Done())
                    """)
    void bothRunsLeadWithTheCause(String code, String workload, boolean retries, String reply) throws IOException {
        String value = workload.equals("g-set") ? "seen.values()" : "seen.values().stream().reduce(0L, Long::sum)";
        Files.writeString(
                folder.resolve("node.java"),
                SCRIPT.formatted(Shell.home().resolve("lib/Maelstrom.java"), value, reply, retries));

        String command =
                "test -w "
                        + workload
                        + " --bin node.java --node-count 3 --time-limit 10 --rate 10"
                        + " --nemesis partition --nemesis-interval 2 --search-seed 1 --json r.json";
        String screen = MaelstromCommand.run(folder, command.split(" ")).toString();

        JsonNode result = JsonMapper.shared().readTree(folder.resolve("r.json"));
        assertEquals(code, result.at("/findings/0/code").asString(), screen);
        assertEquals(code, result.at("/shrunk/findings/0/code").asString(), screen);
    }
}
