import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A Kafka node that refuses a commit of an offset that it has passed learns that it must acknowledge it. */
@Tag("slow")
class RefusedCommitTest {

    private static final String RULE = "must be acknowledged";

    /** It has one log, and returns one message for each poll. It refuses a commit under a condition. */
    private static final String NODE =
            """
            //DEPS tools.jackson.core:jackson-databind:3.3.1
            //SOURCES %s
            record Send(long msg) {}
            record SendOk(long offset) {}
            record Poll(Map<String, Integer> offsets) {}
            record PollOk(Map<String, List<List<Long>>> msgs) {}
            record CommitOffsets(Map<String, Long> offsets) {}
            record CommitOffsetsOk() {}
            record ListCommittedOffsets() {}
            record ListCommittedOffsetsOk(Map<String, Long> offsets) {}

            final List<List<Long>> log = new ArrayList<>();
            long committed = -1;
            int commits;

            void main() {
                Maelstrom.serve(node -> {
                    node.on(Send.class, send -> {
                        log.add(List.of((long) log.size(), send.msg()));
                        return new SendOk(log.size() - 1);
                    });
                    node.on(Poll.class, poll ->
                            new PollOk(Map.of("k", log.stream().skip(poll.offsets().get("k")).limit(1).toList())));
                    node.on(CommitOffsets.class, commit -> {
                        long offset = commit.offsets().get("k");
                        if (%s) {
                            throw new Maelstrom.RpcError(Maelstrom.Code.%s, "no");
                        }
                        committed = offset;
                        return new CommitOffsetsOk();
                    });
                    node.on(ListCommittedOffsets.class, _ -> new ListCommittedOffsetsOk(Map.of("k", committed)));
                });
            }
            """;

    /** A client commits the offsets 0 and 1. With a new assignment, it begins again, and repeats both. */
    private static final String SCENARIO =
            """
            test -w kafka --nodes n0 %s
            ----
            2 s  n0 send [[:send "k" 1]]
            3 s  n0 send [[:send "k" 2]]
            4 s  n0 assign ["k"]
            5 s  n0 poll nil
            6 s  n0 poll nil
            7 s  n0 assign ["other"]
            8 s  n0 assign ["k"]
            9 s  n0 poll nil
            10 s  n0 poll nil
            """;

    @TempDir private Path folder;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    offset < committed  | PRECONDITION_FAILED | an older offset
                    offset < committed  | CRASH               | an older offset
                    offset <= committed | ABORT               | the same offset again
                    """)
    void theNodeIsNotCalledStuck(String condition, String code, String commit) throws IOException {
        String out = failure(condition, code, "--require liveness");
        assertTrue(out.contains("n0 must acknowledge a commit of " + commit), out);
        assertFalse(out.contains("makes no progress"), out);
    }

    @Test
    void aFailureWithoutARecoveryPhaseHasTheNoteToo() throws IOException {
        String out = failure("offset < committed", "PRECONDITION_FAILED", "--availability total");
        assertTrue(out.contains("offset 0 of key \"k\", when 1 was committed"), out);
        assertTrue(out.contains(RULE), out);
    }

    /** The client's polls get the offsets 0, 1 and 2, but the one in the middle fails with its commit. */
    @Test
    void aSkipThatFollowsFromTheRefusalHasTheNote() throws IOException {
        String out =
                failure(
                        "offset == 1 && commits++ > 0",
                        "PRECONDITION_FAILED",
                        "",
                        """
                        11 s  n0 send [[:send "k" 3]]
                        12 s  n0 poll nil
                        """);
        assertTrue(out.contains("Invalid: poll-skip"), out);
        assertTrue(out.contains(RULE), out);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    offset == 1    | PRECONDITION_FAILED
                    committed == 1 | TEMPORARILY_UNAVAILABLE
                    """)
    void aNodeThatRefusesANewOffsetOrIsUnavailableIsStuck(String condition, String code) throws IOException {
        String out = failure(condition, code, "--require liveness");
        assertTrue(out.contains("makes no progress"), out);
        assertFalse(out.contains(RULE), out);
    }

    @Test
    void theHelpHasTheRule() {
        String help = MaelstromCommand.run(folder, "help", "kafka").out();
        assertTrue(help.contains(RULE), help);
    }

    private String failure(String condition, String code, String options, String... moreSteps) throws IOException {
        Files.writeString(
                folder.resolve("node.java"),
                NODE.formatted(Shell.home().resolve("lib/Maelstrom.java"), condition, code));
        Files.writeString(folder.resolve("scenario"), SCENARIO.formatted(options) + String.join("", moreSteps));
        Shell.Result result = MaelstromCommand.run(folder, "test", "--scenario", "scenario", "--bin", "node.java");
        assertEquals(1, result.status(), result::toString);
        return result.out();
    }
}
