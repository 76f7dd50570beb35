import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.finding.NodeError.Type;
import bench.history.Event;
import bench.history.Journal;
import bench.node.NodeFailure;
import bench.scenario.Scenario;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A test that cannot go on says so, and keeps what it has. */
@Tag("quick")
class TestRunTest {

    /** A machine can run out of processes, and a program can be in the middle of its next build. */
    @Test
    void aNodeThatCannotBeStartedAgainBreaksTheTest() {
        AtomicInteger starts = new AtomicInteger();
        Scripts.Run run = FakeNode.run("-w echo --node-count 1 --time-limit 20 --nemesis kill --nemesis-interval 1",
                () -> {
                    if (starts.incrementAndGet() > 1) {
                        throw new UncheckedIOException(new IOException("Text file busy"));
                    }
                    return (_, _) -> { };
                });
        assertEquals(new NodeFailure(NodeFailure.Kind.PROTOCOL, "n0", Type.NOT_STARTED.with("Text file busy")),
                run.outcome().failure().orElseThrow());
    }

    /** It was killed and started again, and its first message was on the way when it was paused. */
    @Test
    void aNodeIsNotBlamedForTheTimeInWhichTheNemesisPausedIt(@TempDir Path folder) throws IOException {
        Scenario scenario = Scripts.scenario("""
                test -w echo --nodes n0
                ----
                1.1 s  kill n0
                1.2 s  restart
                1.2 s  pause n0
                26 s  resume
                31 s  n0 echo "Is anybody there?"
                ----
                valid
                """);
        List<String> options = scenario.command().subList(1, scenario.command().size());
        Scripts.Run run = Scripts.compile(List.of(Shell.home().resolve("echo.java")), folder)
                .run("echo", Scripts.parse(options, 1).withPlan(scenario.plan()), Journal.NOBODY);
        assertEquals(Optional.empty(), run.outcome().failure());
        assertEquals(List.of(), run.complaints());
    }

    /** The test goes on for two seconds, because Ctrl-C may be what ended the node. */
    @Test
    void theJournalSaysWhenANodeCrashedNotWhenTheTestEnded() {
        List<Long> requests = new ArrayList<>();
        List<Long> crashes = new ArrayList<>();
        FakeNode.run("-w echo --node-count 1 --time-limit 20", (nanos, event) -> {
            if (event instanceof Event.Send send && send.body().text().contains("\"echo\"")) {
                requests.add(nanos);
            } else if (event instanceof Event.NodeChange change && change.state() == Event.State.CRASHED) {
                crashes.add(nanos);
            }
        }, () -> (node, message) -> {
            if (FakeNode.type(message).equals("echo")) {
                node.crash(1);
            }
        });
        assertEquals(1, crashes.size());
        assertTrue(crashes.getFirst() - requests.getFirst() < 200_000_000, requests + ", " + crashes);
    }

    /** Its answer to init counts, because it came before the line that is no message. */
    @Test
    void nobodyWaitsForANodeWhoseOutputIsNoLongerRead() {
        Map<Event.State, Long> changes = new EnumMap<>(Event.State.class);
        Scripts.Run run = FakeNode.run("-w broadcast --node-count 1 --time-limit 20", (nanos, event) -> {
            if (event instanceof Event.NodeChange change) {
                changes.put(change.state(), nanos);
            }
        }, () -> (node, _) -> node.print("ready"));
        assertEquals(new NodeFailure(NodeFailure.Kind.PROTOCOL, "n0", Type.DEAF_BEFORE_ANSWER.with("topology")),
                run.outcome().failure().orElseThrow());
        assertTrue(changes.get(Event.State.KILLED) - changes.get(Event.State.DEAF) < 3_000_000_000L,
                changes.toString());
    }
}
