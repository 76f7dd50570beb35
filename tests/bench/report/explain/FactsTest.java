import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.history.Journal;
import bench.report.explain.Explanation;
import bench.report.explain.trace.print.ExplanationLayout;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What an explanation and its trace say beyond the proof of the checker. */
class FactsTest {

    private static final String ECHO =
            """
            record Echo(Object echo) {}
            record EchoOk(Object echo) {}

            void main() {
                Maelstrom.serve(node -> node.on(Echo.class, request -> {
                    %s
                }));
            }
            """;

    @TempDir private Path folder;

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
"""
return null;                                                     | gives up: no reply from n0
node.sleep(4900); return new EchoOk(request.echo());             | error 0 the handler still waits
Thread.sleep(4900); return new EchoOk(request.echo());           | the request was 4.90 s old
throw new IllegalStateException();                               | error 13 java.lang.IllegalStateException
return new EchoOk(node.seqKv().read("x", Long.class));           | read key="x" ⇒ error 20
throw new Maelstrom.RpcError(Maelstrom.Code.ABORT, "\\033[2Jno");  | error 14 \\u001b[2Jno
node.send("n9", request); return null;                           | had stopped reading
""")
    void aFailedRequestShowsHowItEnded(String handler, String fact) throws IOException {
        String text =
                text(tell(ECHO.formatted(handler), "-w", "echo", "--node-count", "1", "--time-limit", "1").getFirst());
        assertTrue(text.contains(fact), text);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"''", ",\"in_reply_to\":\"1\"", ",\"in_reply_to\":9"})
    void aReplyThatAnswersNothingIsQuotedWithTheNumberThatItMustHave(String field) {
        String reply = "{\"type\":\"generate_ok\",\"id\":1" + field + "}";
        List<Consumer<Journal>> events = new ArrayList<>();
        Scripts.Run run =
                FakeNode.run(
                        "-w unique-ids --node-count 1 --time-limit 1",
                        record(events),
                        () ->
                                (node, message) -> {
                                    if (FakeNode.type(message).equals("generate")) {
                                        node.send(message.get("src").asString(), reply);
                                    }
                                });
        String text = text(tell(run, events).getFirst());
        assertTrue(text.contains("n0 sent its client " + reply + ", but in_reply_to must be 1."), text);
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    send | super.send(key, msg) + 1          | inconsistent-offsets duplicate
                    poll | super.poll(key, offset).reversed() | int-nonmonotonic-poll
                    """)
    void anAnomalyThatOnlyFollowsFromAnotherOneIsNotTold(String method, String body, String told) throws IOException {
        assertEquals(
                told,
                tellOfLogs(method, body).stream()
                        .map(story -> story.title().replaceFirst(".*\\((.*)\\)\\.$", "$1"))
                        .collect(Collectors.joining(" ")));
    }

    private List<Explanation> tellOfLogs(String method, String body) throws IOException {
        Files.copy(Shell.home().resolve("tests/broken/Logs.java"), folder.resolve("Logs.java"));
        return tell(
                """
                void main() {
                    Maelstrom.serve(node -> new Logs(node) {

                        long count;

                        @Override
                        %s {
                            return %s;
                        }

                        long store(long offset, String key, long message, long millis) {
                            node.sleep(millis);
                            log(key).put(offset, message);
                            return offset;
                        }

                        List<List<Long>> every(int nth, List<List<Long>> messages) {
                            return messages.stream().filter(each -> each.getFirst() %% nth == 0).toList();
                        }
                    });
                }
                """
                        .formatted(
                                method.equals("poll")
                                        ? "List<List<Long>> poll(String key, long offset)"
                                        : "long send(String key, long msg)",
                                body),
                "-w",
                "kafka",
                "--node-count",
                "1",
                "--concurrency",
                "2n",
                "--rate",
                "100",
                "--time-limit",
                "20");
    }

    private static String text(Explanation explanation) {
        return explanation.text() + String.join("\n", ExplanationLayout.unabridged(explanation).table(300).rows());
    }

    private List<Explanation> tell(String script, String... options) throws IOException {
        List<Consumer<Journal>> events = new ArrayList<>();
        Scripts.Run run =
                Scripts.compile("hinted", script, folder).run("hinted", List.of(options), List.of(), 1, record(events));
        return tell(run, events);
    }

    private static Journal record(List<Consumer<Journal>> events) {
        return (nanos, event) -> events.add(journal -> journal.record(nanos, event));
    }

    private static List<Explanation> tell(Scripts.Run run, List<Consumer<Journal>> events) {
        Explainer explainer =
                new Explainer(run.outcome().history(), journal -> events.forEach(event -> event.accept(journal)));
        return explainer.tell(run.verdicts()).stream().map(Explanation::finding).map(explainer::traced).toList();
    }
}
