import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An in-process node gets values of its own, as a process does, so {@code ==} gives the same in both. */
@Tag("slow")
@Tag("real")
class ReceivedValuesTest {

    /** Sends the same values twice for each request, and logs which of those that it gets are the same object. */
    private static final String SCRIPT =
            """
            //JAVA 25+
            //DEPS tools.jackson.core:jackson-databind:3.3.1
            //SOURCES %s

            record Echo(Object echo) {}
            record EchoOk(Object echo) {}
            record Values(
                    String text, String empty, Long small, Long large, BigInteger huge, List<String> list,
                    Map<String, Object> map) {
                String key() {
                    return map.keySet().iterator().next();
                }
            }

            static final Values SENT =
                    new Values("text", "", 1L, 1000L, BigInteger.TEN.pow(30), List.of("item"), Map.of("key", "value"));
            Values previous = SENT;

            void main() {
                Maelstrom.serve(node -> {
                    node.on(Echo.class, request -> {
                        node.sendAll(node.peers(), SENT);
                        node.peers().forEach(peer -> node.send(peer, SENT));
                        return new EchoOk(request.echo());
                    });
                    node.hear(Values.class, (got, from) -> {
                        node.log("same as the literals: " + sameParts(got, SENT));
                        node.log("same as the last message: " + sameParts(got, previous));
                        node.log("same sender: " + (from == node.peers().getFirst()));
                        previous = got;
                    });
                });
            }

            List<Boolean> sameParts(Values a, Values b) {
                return List.of(a.text == b.text, a.empty == b.empty, a.small == b.small, a.large == b.large,
                        a.huge == b.huge, a.list == b.list, a.list.getFirst() == b.list.getFirst(), a.key() == b.key(),
                        a.map.get("key") == b.map.get("key"));
            }
            """;

    private static final String TEST = "test -w echo --bin node.java --node-count 2 --once --seed 1 ";

    @TempDir private Path folder;

    @BeforeEach
    void writeScript() throws IOException {
        Files.writeString(folder.resolve("node.java"), SCRIPT.formatted(Shell.home().resolve("lib/Maelstrom.java")));
    }

    @Test
    void theSameValuesAreIdenticalAsInAProcess() throws IOException {
        Set<String> inProcess = Set.copyOf(logOf(MaelstromCommand.run(folder, (TEST + "--time-limit 3").split(" "))));
        Shell.Result live = MaelstromCommand.run(folder, (TEST + "--time-limit 3 --engine live").split(" "));

        assertEquals(Set.copyOf(logOf(live)), inProcess);
        assertTrue(inProcess.contains("same sender: false"), inProcess.toString());
    }

    @Test
    void aRunIsTheSameIfTheGarbageCollectorRunsAllTheTime() throws IOException {
        String[] arguments = (TEST + "--time-limit 5 --rate 100 --latency 200").split(" ");
        List<String> usual = logOf(MaelstromCommand.run(folder, arguments));
        Shell smallHeap = Shell.in(folder).with("MAELSTROM_JAVA_OPTIONS", "-Xmx64m -Xmn1m");

        assertEquals(usual, logOf(MaelstromCommand.alone(smallHeap, arguments)));
        assertTrue(usual.size() > 1_000, usual.toString());
    }

    /** Returns the comparisons that the nodes of the latest run have logged. */
    private List<String> logOf(Shell.Result result) throws IOException {
        assertEquals(0, result.status(), result.out() + result.err());
        List<String> lines = new ArrayList<>();
        for (String node : List.of("n0", "n1")) {
            lines.addAll(Files.readAllLines(folder.resolve("store/latest/node-logs/" + node + ".log")));
        }
        return lines.stream()
                .filter(line -> line.contains("same "))
                .map(line -> line.replaceFirst(".*?same ", "same "))
                .toList();
    }
}
