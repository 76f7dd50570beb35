import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The file conversations.txt shows what a node on lib/Maelstrom.java hears, and what it logs and says then. It is
 * n0 of n0, n1 and n2, and {@link Talker} has its handlers. This writes the answers anew, to be read in the diff:
 *
 * <pre>REWRITE=1 lib/bin/jbang tests/AllTests.java ConversationsTest</pre>
 *
 * <ul>
 * <li>{@code c1 {...}}: a message of c1. Several bodies come at once.
 * <li>{@code late 3800 c1 {...}}: a message that has waited for 3800 ms.
 * <li>{@code pass 200}: 200 ms pass.
 * <li>{@code new 1000}: from here on, another node that has not received init. Its clock says 1000 ms.
 * </ul>
 */
@Tag("quick")
class ConversationsTest {

    private static final CasesFile FILE = CasesFile.named("lib/conversations.txt");

    private HandHeldNode node = HandHeldNode.started(Talker::serve);

    static List<String> cases() throws IOException {
        return FILE.cases();
    }

    @ParameterizedTest
    @MethodSource("cases")
    void aNodeSaysWhatIsExpected(String text) throws IOException {
        node.takeLog();
        FILE.check(
                text,
                line -> line.isEmpty() || line.startsWith("#") || text.startsWith("What ") ? List.of() : answers(line));
    }

    private List<String> answers(String line) {
        String[] words = line.split(" ", 2);
        switch (words[0]) {
            case "new" ->
                    node =
                            HandHeldNode.running(
                                    Long.parseLong(words[1]),
                                    () -> {
                                        Maelstrom.serve(Talker::serve);
                                        return null;
                                    });
            case "pass" -> node.pass(Long.parseLong(words[1]));
            case "late" -> {
                String[] message = words[1].split(" ", 3);
                node.receiveLate(message[1], message[2], Long.parseLong(message[0]));
            }
            default -> node.receiveTogether(words[0], words[1].split(" (?=\\{'type')"));
        }
        List<String> sent = node.sent();
        boolean isRefused = sent.toString().contains("'type': 'error'"); // and the log says the same
        return Stream.concat(
                        node.takeLog().stream()
                                .filter(log -> !isRefused || !log.startsWith("[error-reply "))
                                .map(ConversationsTest::shown),
                        sent.stream())
                .toList();
    }

    private static String shown(String log) {
        return "log "
                + log.lines().findFirst().orElse("").replaceAll("\\w+\\.java:\\d+", "Talker.java:…")
                + (log.contains("\n\tat ") ? " …" : "");
    }
}
