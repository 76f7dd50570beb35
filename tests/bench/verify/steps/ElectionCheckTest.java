import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A Raft whose clients get error 10, at each stage and with a mistake for each item of the checklist. */
@Tag("slow")
class ElectionCheckTest {

    private static final String SERVE = "Class<R> replyType) {";
    private static final String TODO = " if (true) throw new Maelstrom.RpcError(Maelstrom.Code.NOT_SUPPORTED, \"\");";
    private static final Pattern ITEM = Pattern.compile("(?m)^  ([✓✗-]) (A candidate|It|No rule) ");

    @TempDir private Path folder;

    static Stream<Arguments> stages() {
        return Stream.of(
                arguments("✓✓✓✓✓", "The next stage is commits", "", ""),
                arguments("✓---✓", "sent no heartbeat", "        becomeLeader();", ""),
                arguments("✗----", "No node asks for votes", "this::startElection", "() -> { }"),
                arguments("✗----", "No candidate gets a majority", ">= lastIndex() :", "> lastIndex() :"),
                arguments("✓✓✗--", "reset the election timer", PlainRaft.RESET_BY_HEARTBEAT, ""),
                arguments("✓✓✗--", "without a heartbeat", "HEARTBEAT_MILLIS = 100", "HEARTBEAT_MILLIS = 900"),
                arguments(
                        "✓✓✓✗-",
                        "No other node asks for votes",
                        PlainRaft.RESET_BY_HEARTBEAT,
                        "electionTimer.cancel();"),
                arguments("✓✓✓✗-", "sends no heartbeat", "count > node.nodes().size() / 2", "count == 3"),
                arguments("✓✓✓✓✗", "one vote per term", "|| !isFree", ""),
                arguments("✓✓✓✓✗", "majority of votes", " && currentTerm == request.term()", ""),
                arguments("-----", "used up its budget", "HEARTBEAT_MILLIS = 100", "HEARTBEAT_MILLIS = 1"),
                arguments("✓✓✓✓-", "exited with status 3", "currentTerm++;", "if (++currentTerm > 3) System.exit(3);"));
    }

    @ParameterizedTest
    @MethodSource("stages")
    void theChecklistEndsAtTheFirstMistake(String marks, String says, String right, String wrong) throws IOException {
        Files.writeString(folder.resolve("raft.java"), PlainRaft.edited(SERVE, SERVE + TODO, right, wrong));
        Shell.Result result = MaelstromCommand.run(folder, "challenge", "7c", "raft.java");
        String out = result.out();
        assertEquals(1, result.status(), result::toString);
        assertEquals(marks, ITEM.matcher(out).results().map(item -> item.group(1)).collect(Collectors.joining()), out);
        assertTrue(out.contains(says), out);
        assertTrue(out.contains("Repeat      maelstrom challenge 7c raft.java"), out);
        assertFalse(Files.exists(folder.resolve(".maelstrom-failures")));
        assertFalse(out.contains("needless elections"), out);
    }

    static Stream<Arguments> failedItems() {
        return Stream.of(
                arguments("7c", "this::startElection", "() -> { }"),
                arguments("7c", PlainRaft.RESET_BY_HEARTBEAT, ""),
                arguments("7d", PlainRaft.RESET_BY_HEARTBEAT, "electionTimer.cancel();"));
    }

    /** No checker fails such a run, so its replay must not be called valid. */
    @ParameterizedTest
    @MethodSource("failedItems")
    void whyGivesTheCommandThatJudgesAFailedItem(String level, String right, String wrong) throws IOException {
        Files.writeString(folder.resolve("raft.java"), PlainRaft.edited(SERVE, SERVE + TODO, right, wrong));
        String failure =
                MaelstromCommand.run(folder, "challenge", level, "raft.java", "--invariants", "raft", "--", "word")
                        .out();
        assertTrue(
                failure.matches("(?s).*failed-election.*Repeat +maelstrom challenge " + level + " .* -- word\n"),
                failure);

        String why = MaelstromCommand.run(folder, "why").out();
        assertFalse(why.contains("is valid"), why);
        String command = why.lines().toList().getLast().strip();
        assertTrue(command.matches("maelstrom challenge " + level + " .*raft.java --invariants raft -- word"), why);
    }

    @Test
    void votesThatCannotBeReadAreNotTakenForRefusals() throws IOException {
        String source = PlainRaft.edited(SERVE, SERVE + TODO, "        becomeLeader();", "");
        Files.writeString(folder.resolve("raft.java"), source.replace("voteGranted", "yes"));
        String out = MaelstromCommand.run(folder, "challenge", "7c", "raft.java").out();
        assertTrue(out.contains("the votes cannot be counted"), out);
        assertFalse(out.contains("No candidate gets a majority"), out);
    }
}
