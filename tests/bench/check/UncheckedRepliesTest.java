import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.check.ReadChecker;
import bench.check.Violation;
import bench.check.kafka.CommittedOffsetsChecker;
import bench.history.Event;
import bench.history.FaultTarget;
import bench.history.FaultType;
import bench.net.Message;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Replies that upstream Maelstrom does not check get a warning if they are wrong, and none if they are only late. */
class UncheckedRepliesTest {

    private static final long SECOND = 1_000_000_000;

    /**
     * An event is the second at which it happens, and then a fault, a commit of key k with its offset, or a listing of
     * k with what it returns. A commit that is only "sent" gets no reply. Each listing happens three times.
     */
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    1 n0 commit 4 | 7 n0 list 4;
                    1 n0 commit 4 | 7 n0 list none;                                    no-commit-listed
                    1 n0 commit 4 | 7 n0 list 0;                                       no-commit-listed
                    1 n0 commit 4 | 5 n0 list none;
                    1 n0 commit 4 | 7 n1 list none;
                    1 n0 commit 0 | 7 n0 list none;
                    1 n0 sent 4 | 7 n0 list none | 8 n0 list 4;
                    1 n0 commit 4 | 2 fault | 8 n0 list none;
                    1 n0 commit 4 | 2 n0 list 4 | 8 n0 list none;                      lost-commit
                    1 n0 commit 4 | 2 n0 commit 6 | 8 n0 list 4;                       lost-commit
                    1 n0 commit 6 | 2 n0 commit 4 | 8 n0 list 4;
                    1 n0 commit 6 | 2 n0 commit 4 | 8 n0 list 6;
                    1 n0 sent 4 | 2 n0 commit 6 | 8 n0 list 4;
                    1 n0 list 0 | 2 n0 list -1;
                    1 n0 commit 4 | 2 n0 list 5;                                       uncommitted-offset
                    1 n0 commit 4 | 2 fault | 3 n1 list 5;                             uncommitted-offset
                    """)
    void listingsAreComparedWithCommits(String events, String expected) {
        assertEquals(
                Stream.ofNullable(expected).toList(),
                after(events).violations().stream().map(Violation::anomaly).toList());
    }

    /** The second column is what n0 lists in the audit. Commits in the same second overlap. */
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    1 n0 commit 4;                                    {"k":4}; false
                    1 n0 commit 4;                                    {};      true
                    1 n0 commit 0;                                    {};      false
                    1 n1 commit 4;                                    {};      false
                    1 n0 commit 4 | 2 fault;                          {};      false
                    1 n0 commit 4 | 2 n0 commit 6;                    {"k":4}; true
                    1 n0 commit 4 | 1 n0 commit 6;                    {"k":4}; false
                    1 n0 commit 6 | 2 n0 commit 4;                    {"k":4}; false
                    1 n0 commit 6 | 2 n0 commit 4;                    {"k":6}; false
                    1 n0 commit 4 | 2 n0 commit 6 | 3 n0 commit 2;    {"k":4}; true
                    1 n0 commit 4 | 2 n0 sent 6;                      {"k":4}; false
                    1 n0 sent 4 | 2 n0 commit 6;                      {"k":4}; false
                    1 n0 commit 4 | 2 n1 commit 6;                    {"k":4}; false
                    1 n1 commit 4 | 2 n0 commit 6;                    {"k":4}; false
                    """)
    void theAuditAcceptsTheHighestOffsetAndAnyThatMayBeTheLast(String events, String listed, boolean isMissing) {
        CommittedOffsetsChecker checker = after(events);
        checker.beginAudit();
        exchange(checker, 20 * SECOND, "n0", "list_committed_offsets", ",\"keys\":[\"k\"]", ",\"offsets\":" + listed);
        assertEquals(isMissing, checker.missingCommitsOn("n0").containsKey("k"));
    }

    private static CommittedOffsetsChecker after(String events) {
        CommittedOffsetsChecker checker = new CommittedOffsetsChecker(Message::isClient);
        for (String event : events.split(" \\| ")) {
            String[] words = event.split(" ");
            long nanos = Long.parseLong(words[0]) * SECOND;
            if (words[1].equals("fault")) {
                checker.record(nanos, Event.Fault.beginOf(FaultType.KILL, FaultTarget.of("n0")));
                continue;
            }
            String offsets = ",\"offsets\":" + (words[3].equals("none") ? "{}" : "{\"k\":" + words[3] + "}");
            if (words[2].equals("list")) {
                IntStream.range(0, 3)
                        .forEach(_ ->
                                exchange(
                                        checker,
                                        nanos,
                                        words[1],
                                        "list_committed_offsets",
                                        ",\"keys\":[\"k\"]",
                                        offsets));
            } else {
                exchange(checker, nanos, words[1], "commit_offsets", offsets, words[2].equals("sent") ? null : "");
            }
        }
        return checker;
    }

    @ParameterizedTest
    @CsvSource({"c1,false", "c2,true"})
    void aLostCommitSaysIfAnotherClientAsked(String client, boolean isAnother) {
        CommittedOffsetsChecker checker = after("1 n0 commit 4");
        checker.beginAudit();
        long nanos = 20 * SECOND;
        checker.record(
                nanos,
                new Event.Send(2, client, "n0", "{\"type\":\"list_committed_offsets\",\"msg_id\":2,\"keys\":[\"k\"]}"));
        checker.record(
                nanos,
                new Event.Send(
                        3, "n0", client, "{\"type\":\"list_committed_offsets_ok\",\"in_reply_to\":2,\"offsets\":{}}"));
        assertEquals(isAnother, checker.missingCommitsOn("n0").get("k").sentence().contains("Another client"));
    }

    private static void exchange(
            CommittedOffsetsChecker checker, long nanos, String node, String type, String asked, String answered) {
        checker.record(nanos, new Event.Send(0, "c1", node, "{\"type\":\"%s\",\"msg_id\":1%s}".formatted(type, asked)));
        if (answered != null) {
            checker.record(
                    nanos + 1,
                    new Event.Send(
                            1, node, "c1", "{\"type\":\"%s_ok\",\"in_reply_to\":1%s}".formatted(type, answered)));
        }
    }

    @Tag("slow")
    @Test
    void aNodeThatDropsCommitsFails(@TempDir Path folder) throws IOException {
        Path script =
                Files.writeString(
                        folder.resolve("script.java"),
                        """
                        void main(String[] args) {
                            Maelstrom.serve(node -> new Logs(node) {
                                {
                                    node.every(20, () -> committed.keySet().removeIf(_ -> args.length > 0));
                                }
                            });
                        }
                        """);
        Scripts scripts = Scripts.compile(List.of(script, Shell.home().resolve("tests/broken/Logs.java")), folder);
        List<String> test =
                List.of(
                        "-w",
                        "kafka",
                        "--node-count",
                        "1",
                        "--concurrency",
                        "2n",
                        "--rate",
                        "200",
                        "--time-limit",
                        "20");
        assertEquals("", scripts.run("script", test, 1).outcome().warning());
        Scripts.Run dropping = scripts.run("script", test, List.of("drop"), 1);
        assertEquals("invalid: lost-commit", dropping.outcome().reason().toString());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    0 ok add 3 | 0 ok read 6 | 0 ok read 3 :final?;             true
                    0 ok add 3 | 0 ok read -1;                                  true
                    0 ok add 3 | 0 ok read 0 | 1 begin add 2 | 0 ok read 5;     false
                    0 ok add 3 | 0 info add -4 | 1 ok read -4 | 1 ok read 3;    false
                    0 ok add 3 | 0 ok read 6 | 0 ok read 6 :final?;             false
                    """)
    void aCounterStaysWithinTheSumsOfItsAdditions(String history, boolean isWrong) {
        assertEquals(isWrong, ReadChecker.findImpossibleTotal(Histories.of(history)).isPresent());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    0 ok broadcast 1 | 0 ok broadcast 2 | 1 ok read [1 2 1];    true
                    0 ok add 1 | 1 ok read [1 1] | 0 ok read [1];               true
                    0 ok broadcast 1 | 0 ok broadcast 2 | 1 ok read [2 1];      false
                    0 ok broadcast 1 | 0 ok broadcast 1 | 1 ok read [1 1];      false
                    """)
    void aSetHasEachValueOnce(String history, boolean isWrong) {
        assertEquals(isWrong, ReadChecker.findRepeatedElement(Histories.of(history)).isPresent());
    }
}
