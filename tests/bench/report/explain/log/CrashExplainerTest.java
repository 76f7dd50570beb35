import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.finding.NodeError.Type;
import bench.history.Event;
import bench.history.Journal;
import bench.net.Exit;
import bench.node.NodeFailure;
import bench.node.NodeFailure.Kind;
import bench.report.explain.Explanation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Why a node has broken a test: its own words, and the message that it could not take. */
class CrashExplainerTest {

    private static final long MILLI = 1_000_000;
    private static final List<String> LOG = List.of("0.002 s  KeyError: 'value'");

    /** n1 gets a message at 1 ms, and another one before anybody sees that it has ended. */
    private static Explanation story(NodeFailure failure, String... logged) {
        return new Explainer(Histories.of(), journal -> play(journal, logged)).tell(failure, LOG);
    }

    private static NodeFailure exit(int status, String... cause) {
        Exit exit = new Exit(5 * MILLI, status, true, Stream.of(cause).findFirst());
        return new NodeFailure("n1", Type.EXITED.with(exit), Optional.of(exit));
    }

    private static void play(Journal journal, String... logged) {
        for (String node : List.of("n0", "n1", "n2")) {
            journal.record(0, new Event.NodeChange(node, Event.State.STARTED, null));
        }
        journal.record(0, new Event.Send(0, "n0", "n1", "{\"type\":\"news\"}"));
        journal.record(MILLI, new Event.Recv(0, "n0", "n1"));
        for (String line : logged) {
            journal.record(2 * MILLI, new Event.Log("n1", line));
        }
        journal.record(3 * MILLI, new Event.Send(1, "c0", "n1", "{\"type\":\"read\"}"));
        journal.record(4 * MILLI, new Event.Recv(1, "c0", "n1"));
        journal.record(5 * MILLI, new Event.NodeChange("n1", Event.State.CRASHED, "exited"));
        journal.record(5 * MILLI, new Event.NodeChange("n2", Event.State.CRASHED, "exited"));
    }

    @Test
    void theExceptionIsTheTitleAndTheLastMessageBeforeItIsMarked() {
        Explanation story =
                story(
                        exit(1),
                        "Traceback (most recent call last):",
                        "  File \"node.py\", line 20, in <module>",
                        "KeyError: 'value'");
        assertEquals(
                List.of(
                        "n1 crashed: KeyError: 'value'",
                        "It logged that at 0.002 s, and exited with status 1 at 0.005 s.",
                        "The last message before the crash came from n0 at 0.001 s: {\"type\":\"news\"}",
                        "n2 crashed, too."),
                story.text());
        assertEquals(List.of(0L), story.finding().messages());
        assertEquals(LOG, story.log());
    }

    @Test
    void anExceptionAfterTheRequestReplacesTheQuestionAboutFlushing() {
        String[] logged = {"Traceback (most recent call last):", "  File \"node.py\", line 20, in f", "KeyError: 1"};
        assertEquals(
                "n1 threw an exception, and did not answer news: KeyError: 1",
                story(new NodeFailure(Kind.PROTOCOL, "n1", Type.NO_ANSWER.with("news", 10, "protocol")), logged)
                        .title());
        NodeFailure later = new NodeFailure(Kind.PROTOCOL, "n1", Type.NO_ANSWER.with("read", 10, "protocol"));
        assertEquals("n1 " + later.reason(), story(later, logged).title());
    }

    @Test
    void aReasonThatHasTheExceptionIsToldInTheSameWay() {
        assertEquals(
                List.of(
                        "n1 crashed: IllegalStateException: boom at node.java:9",
                        "It exited with status 1 at 0.005 s."),
                story(exit(1, "IllegalStateException: boom at node.java:9")).text().subList(0, 2));
    }

    @Test
    void anEarlierExceptionDoesNotDateAnExitThatHasItsOwnCause() {
        Explanation story =
                story(
                        exit(1, "IllegalStateException: boom"),
                        "Traceback (most recent call last):",
                        "KeyError: 'value'");
        assertEquals("It exited with status 1 at 0.005 s.", story.text().get(1));
    }

    @Test
    void withoutAnExceptionTheLastLineOfTheLogIsInTheTitle() {
        Explainer stories = new Explainer(Histories.of(), CrashExplainerTest::play);
        NodeFailure exit = exit(1);
        assertEquals(
                "n1 exited with status 1 after it logged: token too long",
                stories.tell(exit, List.of("0.002 s  2033/05/18 03:33:50 token too long")).title());
        assertEquals(
                "n1 exited with status 1",
                stories.tell(exit, List.of("0.002 s  2033/05/18 03:33:50 Received {c0 n1 {}}")).title());
    }

    @Test
    void aNodeThatWasKilledForAFloodDidNotCrash() {
        Explanation story =
                story(
                        new NodeFailure(Kind.OVERLOAD, "n1", Type.BUSY_SECOND.with(9)),
                        "Traceback (most recent call last):",
                        "KeyError: 'value'");
        assertEquals(
                List.of(
                        "n1 " + Type.BUSY_SECOND.with(9),
                        "It had logged: KeyError: 'value'",
                        "The last message that it received came from n0 at 0.001 s: {\"type\":\"news\"}"),
                story.text());
    }

    /** Each is what a language prints; of Python's and Ruby's places, only those of the program itself count. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Traceback (most recent call last):\n  File \"/home/me/node.py\", line 3, in <module>\n"
                        + "  File \"/home/me/node.py\", line 20, in handle\n"
                        + "  File \"/usr/lib/python3.13/json/__init__.py\", line 346, in loads\nValueError: no",
                "panic: no\n\ngoroutine 1 [running]:\nmain.handle(...)\n\t/home/me/node.go:20 +0x1d",
                "/home/me/node.js:20\n    throw new Error('no')\n    at handle (/home/me/node.js:20:11)",
                "thread 'main' panicked at src/node.rs:20:5:\nno",
                "/usr/lib/ruby/3.3.0/json.rb:7:in `parse': no (JSON::ParserError)\n\tfrom node.rb:20:in `handle'",
                "Unhandled exception. System.Exception: no\n   at Node.Handle() in /home/me/node.cs:line 20",
                "no at node.pl line 20."
            })
    void theNextStepIsTheLineThatTheLogNames(String log) {
        Explanation story = new Explainer(Histories.of(), journal -> play(journal)).tell(exit(1), log.lines().toList());
        assertTrue(
                story.hint().getLast().matches("Begin with line 20 of node\\.\\S+: that is where it failed\\."),
                story.hint().toString());
    }

    @Test
    void anErrorThatIsNoExceptionIsTheTitleToo() {
        assertEquals(
                "n1 crashed: Error: bad input",
                new Explainer(Histories.of(), journal -> play(journal))
                        .tell(exit(1), List.of("0.002 s  Error: bad input"))
                        .title());
    }

    @Test
    void aNodeThatSaysNothingIsToldByItsEnd() {
        assertEquals(
                "n1 exited with status 3",
                new Explainer(Histories.of(), CrashExplainerTest::play).tell(exit(3), List.of()).oneLineSummary());
    }
}
