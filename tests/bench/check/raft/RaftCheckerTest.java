import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.check.Violation;
import bench.check.raft.ForgottenVote;
import bench.check.raft.RaftChecker;
import bench.check.raft.RaftTable;
import bench.history.Event;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each rule of Raft on a few messages that break it, and on similar ones that a correct node may send. */
class RaftCheckerTest {

    private static final List<String> NODES = List.of("n0", "n1", "n2");

    /** n0 wins term 1. Then n1 acknowledges two entries. */
    private static final String ELECTED = "0>1 ask 1 0@0; 1>0 vote 1 yes;";

    private static final String REPLICATED = ELECTED + "0>1 append 1 0@0 0 1 1; 1>0 ack 1 yes;";

    /** The same, and then n2 leads term 2 by the vote of n0, whose entries may not have reached its disk. */
    private static final String REPLACED = REPLICATED + "2>0 ask 2 0@0; 0>2 vote 2 yes;";

    /** Each log begins with three entries of term 1, and n0 wins term 2. */
    private static final String BOOTSTRAP = "0>1 ask 2 3@1; 1>0 vote 2 yes;";

    private static final Map<String, String> STARTS =
            Map.of("-", "", "elected", ELECTED, "replicated", REPLICATED, "replaced", REPLACED, "bootstrap", BOOTSTRAP);

    /**
     * Plays steps such as {@code 0>1 append TERM INDEX@TERM COMMIT TERM…}, {@code 1>0 ack TERM yes}, {@code 0>1 JSON}
     * and {@code kill 1}. A message arrives at once. One that is written {@code 0-1} waits for {@code arrive}.
     */
    private static RaftChecker play(String steps) {
        RaftChecker checker = new RaftChecker(NODES);
        Deque<Event> held = new ArrayDeque<>();
        long id = 0;
        for (String step : steps.strip().split("\\s*;\\s*")) {
            String[] words = step.split(" +", 2);
            if (words[0].equals("kill")) {
                checker.record(0, new Event.NodeChange("n" + words[1], Event.State.KILLED, null));
            } else if (words[0].equals("arrive")) {
                checker.record(0, held.remove());
            } else {
                Event.Send send = new Event.Send(id++, "n" + step.charAt(0), "n" + step.charAt(2), body(words[1]));
                checker.record(0, send);
                held.add(new Event.Recv(send.id(), send.src(), send.dest()));
                if (step.charAt(1) == '>') {
                    checker.record(0, held.removeLast());
                }
            }
        }
        return checker;
    }

    private static String body(String text) {
        List<String> w = List.of(text.replace("yes", "true").replace("no", "false").split("[ @]+"));
        return (switch (w.getFirst()) {
                    case "ask", "poll" ->
                            ("{'type':'request_vote','term':%s,'last_log_index':%s,'last_log_term':%s,"
                                            + "'pre_vote':%s}")
                                    .formatted(w.get(1), w.get(2), w.get(3), w.getFirst().equals("poll"));
                    case "vote" -> "{'type':'x','term':%s,'vote_granted':%s}".formatted(w.get(1), w.get(2));
                    case "ack" -> "{'type':'y','term':%s,'success':%s}".formatted(w.get(1), w.get(2));
                    case "snapshot" ->
                            "{'type':'z','term':%s,'last_included_index':%s,'last_included_term':%s}"
                                    .formatted(w.get(1), w.get(2), w.get(3));
                    case "append" ->
                            ("{'type':'append_entries','term':%s,'prev_log_index':%s,'prev_log_term':%s,"
                                            + "'leader_commit':%s,'entries':%s}")
                                    .formatted(
                                            w.get(1),
                                            w.get(2),
                                            w.get(3),
                                            w.get(4),
                                            w.stream().skip(5).map("{'term':%s}"::formatted).toList());
                    default -> text;
                })
                .replace('\'', '"');
    }

    private static RaftChecker after(String start, String steps) {
        return play(STARTS.get(start) + steps);
    }

    private static String headline(RaftChecker checker) {
        return checker.violation().map(it -> it.proof().lines(Violation.Clients.BY_PROCESS).getFirst()).orElse("none");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
"""
Election Safety      | -          | 0>1 append 1 0@0 0; 2>1 append 1 0@0 0
stale terms          | replicated | 1>2 ask 2 2@1; 0>1 append 1 2@1 0; 1>0 ack 1 yes
stale terms          | replicated | 2>1 ask 2 2@1; 1>2 vote 2 yes; kill 1; 0>1 append 1 2@1 0; 1>0 ack 1 yes
stale terms          | replicated | 1>2 ask 2 2@1; 2>1 vote 2 yes; 1>2 append 2 2@1 0; kill 1; \
                                    0>1 append 1 2@1 0; 1>0 ack 1 yes
one vote per term    | elected    | kill 1; 2>1 ask 1 0@0; 1>2 vote 1 yes
one vote per term    | elected    | 2>0 ask 1 0@0; 0>2 vote 1 yes
one vote per term    | elected    | kill 1; 1>2 ask 1 0@0
one vote per term    | elected    | 0>1 append 1 0@0 0; kill 0; 2>0 ask 1 0@0; 0>2 vote 1 yes
one vote per term    | elected    | kill 0; 2>0 ask 1 0@0; 0>2 vote 1 yes; 0>1 append 1 0@0 0
one vote per term    | elected    | kill 0; 0>1 ask 1 0@0; 2>0 ask 1 0@0; 0>2 vote 1 yes
one vote per term    | elected    | kill 0; 2>0 ask 1 0@0; 0>2 vote 1 yes; 0>1 ask 1 0@0
one vote per term    | -          | 0>1 ask 1 0@0; kill 0; 2>0 ask 1 0@0; 0>2 vote 1 yes; \
                                    1>0 ask 1 0@0; 0>1 vote 1 yes
majority of votes    | -          | 0>1 ask 1 0@0; 1-0 vote 1 yes; 0-1 ask 2 0@0; arrive; 0>1 append 2 0@0 0
majority of votes    | -          | 0>1 ask 1 0@0; 1-0 vote 1 yes; 0>1 append 1 0@0 0
election restriction | replicated | 2>1 ask 2 1@1; 1>2 vote 2 yes
election restriction | replaced   | 2>1 append 2 0@0 0 2; 1>2 ack 2 yes; 0>1 ask 3 2@1; 1>0 vote 3 yes
election restriction | replicated | 0>1 append 1 1@1 2 1 1; \
                                    1>0 {'term':1,'success':true,'index':3,'last_log_index':0}; \
                                    2>1 ask 2 2@1; 1>2 vote 2 yes
election restriction | elected    | 0>1 append 1 0@0 0 1 1 1; 1>0 {'term':1,'success':true,'match_index':1}; \
                                    0-2 append 1 3@1 3; 2>1 ask 2 1@1; 1>2 vote 2 yes
election restriction | elected    | 0>1 append 1 0@0 0 1 1 1; 1>0 {'term':1,'success':true,'commit_index':1}; \
                                    0-2 append 1 3@1 2; 2>1 ask 2 1@1; 1>2 vote 2 yes
persistent log       | elected    | 0>1 append 1 0@0 0 1 1 1; 1>0 {'term':1,'success':true,'match_index':1}; \
                                    0>1 append 1 3@1 3; 1>0 ack 1 no
stale terms          | elected    | 0-2 append 1 0@0 0 1; 2>1 ask 2 0@0; 1>2 vote 2 yes; 0>2 ask 3 1@1; \
                                    2>0 vote 3 yes; 0>1 append 3 0@0 0 1; 1>0 ack 3 yes; kill 1; \
                                    2>1 append 2 0@0 0 2; 1>2 ack 2 yes
Log Matching         | replicated | 0>2 {'type':'append_entries','term':1,'entries':[{'term':1,'x':2}]}
consistency check    | replicated | 0>2 append 1 2@1 0; 2>0 ack 1 yes
consistency check    | -          | 2-1 ask 1 0@0; 0>1 ask 2 1@1; 1>0 vote 2 yes; \
                                    0>1 append 2 1@1 0 2; 1>0 ack 2 yes
consistency check    | bootstrap  | 0>1 append 2 4@2 0 2; 1>0 ack 2 yes
commitment           | bootstrap  | 0>1 append 2 3@1 0 2; 1>0 ack 2 no; 0>1 append 2 3@1 4 2
commitment           | bootstrap  | 0>1 append 2 3@1 3 1; 1>0 ack 2 no; 0>1 append 2 3@1 4 1
consistency check    | bootstrap  | 0>2 append 2 5@1 0 2; 2>0 ack 2 yes
commitment           | -          | 2>1 ask 2 3@1; 1>2 vote 2 no; 0>1 ask 3 1@1; 1>0 vote 3 yes; \
                                    0>1 append 3 1@1 1 3; 1>0 ack 3 no; 0>1 append 3 1@1 2 3
persistent log       | replicated | 0>1 append 1 0@0 0 1; 1>0 ack 1 yes; 0>1 append 1 2@1 2; 1>0 ack 1 no
commitment           | replicated | 0>1 append 1 2@1 0 1; 1-0 ack 1 yes; 0>2 append 1 0@0 3
commitment           | elected    | 0-2 append 1 0@0 0 1; 0>1 ask 2 1@1; 1>0 vote 2 yes; \
                                    0>1 append 2 0@0 0 1; 1>0 ack 2 yes; 0>1 append 2 1@1 1
Leader Completeness  | replicated | 0>1 append 1 2@1 2; 2>0 ask 2 0@0; 0>2 vote 2 yes; 2>0 append 2 0@0 0 2
""")
    void theLastMessageBreaksTheRule(String rule, String start, String steps) {
        RaftChecker checker = after(start, steps);
        assertTrue(headline(checker).contains("\"" + rule + "\""), headline(checker));
        assertEquals("none", headline(after(start, steps.replaceFirst(";[^;]*$|^[^;]*$", ""))));
        Violation violation = checker.violation().orElseThrow();
        assertEquals(((Violation.Sending) violation.moment().orElseThrow()).message(), violation.messages().getLast());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
"""
a deposed leader goes on     | replaced   | 2>1 append 2 0@0 0; 0>1 append 1 2@1 2; 1>0 ack 2 no
a reply leaves late          | replicated | 0>1 append 1 2@1 0; 1>2 ask 2 2@1; 1>0 ack 1 yes
a vote is repeated           | elected    | 0>1 ask 1 0@0; 1>0 vote 1 yes
a pre-vote is granted        | elected    | 2>1 poll 1 0@0; 1>2 vote 1 yes; 2>0 poll 5 0@0; \
                                            0>2 append 1 0@0 0; 2>0 ack 1 yes
a later leader cuts the log  | replaced   | 2>1 append 2 0@0 0; 1>2 ack 2 yes; 2>1 ask 3 0@0; 1>2 vote 3 yes
a kill hides that cut        | replaced   | 2>1 append 2 0@0 0 2; kill 1; 0>1 ask 3 1@1; 1>0 vote 3 yes
a refusal cuts the log       | replaced   | 2>1 append 2 2@2 0; 1>2 ack 2 no; 0>1 ask 3 1@1; 1>0 vote 3 yes
a silent leader is killed    | elected    | kill 0; 0>1 ask 2 1@1; 1>0 vote 2 yes; 0>1 append 2 0@0 0 1; \
                                            1>0 ack 2 yes; 1>2 ask 3 1@1; 2>1 vote 3 yes; \
                                            1>0 append 3 1@1 0; 0>1 ack 3 yes
a term is saved lazily       | replaced   | 2>1 append 2 0@0 0; 1>2 ack 2 yes; kill 1; \
                                            0>1 append 1 2@1 0; 1>0 ack 1 yes
a candidate's term is lost   | replicated | 1>2 ask 2 2@1; kill 1; 0>1 append 1 2@1 0; 1>0 ack 1 yes
its own vote is lost         | elected    | kill 0; 2>0 ask 1 0@0; 0>2 vote 1 yes
it asks again, and wins      | elected    | kill 0; 0>2 ask 1 0@0; 2>0 vote 1 yes; 0>2 append 1 0@0 0
all logs are bootstrapped    | bootstrap  | 0>1 append 2 3@1 3 2; 1>0 ack 2 yes; 0>2 append 2 2@1 4 1 2; \
                                            2>0 ack 2 yes
a heartbeat commits them     | bootstrap  | 0>1 append 2 0@0 3; 1>0 ack 2 yes; 0>1 append 2 3@1 3 2
a pre-vote names their term  | -          | 2>1 poll 1 1@1; 0>1 ask 2 1@1; 1>0 vote 2 yes; \
                                            0>1 append 2 1@1 0 2; 1>0 ack 2 yes
only a part is acknowledged  | replicated | 0>1 append 1 1@1 2 1 1; 1>0 {'term':1,'success':true,'matchIndex':2}; \
                                            2>1 ask 2 2@1; 1>2 vote 2 yes
the commit needs no more     | elected    | 0>1 append 1 0@0 0 1 1 1; 1>0 {'term':1,'success':true,'index':1}; \
                                            0>2 append 1 0@0 0 1 1 1; 2>0 ack 1 yes; \
                                            0>1 append 1 3@1 3; 1>0 ack 1 no
it counts the reply's index  | elected    | 0>1 append 1 0@0 0 1 1 1; 1>0 {'term':1,'success':true,'index':1}; \
                                            0>1 append 1 3@1 1; 1>0 ack 1 no
an old leader replaces none  | replicated | 0>2 ask 2 2@1; 2>0 vote 2 yes; 0>1 append 2 1@1 0 1; 1>0 ack 2 yes; \
                                            kill 1; 0>1 append 1 0@0 0 1 1; 1>0 ack 1 yes
no vote names the bootstrap  | -          | 0>1 {'type':'request_vote','term':2}; 1>0 vote 2 yes; \
                                            0>1 append 2 0@0 0; 1>0 ack 2 yes; 0>1 append 2 1@1 1 2; 1>0 ack 2 yes
a silent leader's bootstrap  | bootstrap  | 0>1 ask 3 4@2; 1>0 vote 3 yes; 0>1 append 3 3@1 3 2; 1>0 ack 3 yes
a commit is inherited        | replicated | 1>2 ask 2 2@1; 2>1 vote 2 yes; 1>2 append 2 2@1 2
an old entry is on all nodes | elected    | 0-2 append 1 0@0 0 1; 0>1 ask 2 1@1; 1>0 vote 2 yes; \
                                            0>1 append 2 0@0 0 1; 1>0 ack 2 yes; 0>2 append 2 0@0 0 1; \
                                            2>0 ack 2 yes; 0>1 append 2 1@1 1
a snapshot fills the gap     | replicated | 0>2 snapshot 1 2@1; 2>0 ack 1 yes; 0>2 append 1 2@1 2; \
                                            2>0 ack 1 yes
a compacted entry is refused | replicated | 0>1 append 1 2@1 2; 1>0 ack 1 yes; 0>1 append 1 1@1 0; \
                                            1>0 ack 1 no
the log begins with a dummy  | elected    | 0>1 append 1 1@0 1 1; 1>0 ack 1 yes; 0>1 append 1 2@1 2
the first index is 0         | -          | 0>1 ask 1 -1@-1; 1>0 vote 1 yes; 0>1 append 1 -1@-1 -1 1; \
                                            1>0 ack 1 yes; 0>1 append 1 0@1 0; 1>0 ack 1 yes
keys have another order      | elected    | 0>1 {'type':'AppendEntries','Term':1,'prevLogIndex':0,\
                                            'prevLogTerm':0,'Entries':[{'Term':1,'x':2}]}; \
                                            0>2 {'type':'appendEntries','term':1,\
                                            'entries':[{'x':2.0,'Term':1}]}
""")
    void aCorrectNodeMaySendThis(String what, String start, String steps) {
        RaftChecker checker = after(start, steps);
        assertEquals("none", headline(checker));
        assertEquals(Map.of(), checker.suspendedRulesByReason());
    }

    @Test
    void aSecondVoteIsNotedIfAKillMayHaveErasedTheFirst() {
        RaftChecker secondVote = after("elected", "kill 0; 2>0 ask 1 0@0; 0>2 vote 1 yes");
        assertEquals(Optional.of(new ForgottenVote("n0", 1, "n2")), secondVote.forgottenVote());

        RaftChecker laterTerm = after("elected", "kill 0; 2>0 ask 2 0@0; 0>2 vote 2 yes");
        assertEquals(Optional.empty(), laterTerm.forgottenVote());
    }

    @Test
    void aLateAcknowledgementIsNotGivenToARequestThatMayBeRefused() {
        String refusedHeartbeat = "0>2 snapshot 1 1@1; 0>1 ask 2 2@1; 1>0 vote 2 yes; 0>2 append 2 2@1 1; 2>0 ack 2 no";
        RaftChecker checker = after("replicated", refusedHeartbeat + "; 2>0 ack 2 yes");
        assertEquals("none", headline(checker));
        assertEquals(1, checker.unlinkedReplyCount());
    }

    @Test
    void anAmbiguousAcknowledgementSuspendsTheRuleThatCountsThem() {
        RaftChecker checker =
                after("elected", "0>1 append 1 0@0 0 1; 0>1 append 1 0@0 0 1 1; 1>0 ack 1 yes; 0>1 append 1 2@1 2");
        assertEquals("none", headline(checker));
        assertEquals(List.of(List.of("commitment")), List.copyOf(checker.suspendedRulesByReason().values()));
        assertEquals(1, checker.unlinkedReplyCount());
    }

    @Test
    void entriesWithoutATermLeaveTheRulesOfElections() {
        String lists = "0>1 {'type':'append_entries','term':1,'prev_log_index':0,'prev_log_term':0,'entries':[[1,5]]};";
        RaftChecker checker = after("elected", lists + "1>0 ack 1 yes; 0>1 append 1 1@1 1; 1>0 ack 1 yes");
        assertEquals("none", headline(checker));
        assertTrue(
                checker.suspendedRulesByReason()
                        .get("a message had no readable term in an entry")
                        .contains("commitment"));
        assertTrue(headline(after("elected", lists + "2>1 ask 1 0@0; 1>2 vote 1 yes")).contains("one vote per term"));
    }

    @Test
    void aRuleCountsOnlyIfItsFieldsOccurInTheRun() {
        String unread = "0>1 ask 1 0@0; 1>0 {'type':'vote','term':1,'ok':true}; 0>1 append 1 0@0 0";
        assertEquals("none", headline(play(unread)));
        assertTrue(play(unread).uncheckedRulesByMissingField().get("vote_granted").contains("majority of votes"));
        assertTrue(headline(play(unread + "; 0>2 ask 1 0@0; 2>0 vote 1 yes")).contains("majority of votes"));
    }

    @Test
    void theTableHasTheLogsSideBySide() {
        RaftTable table = after("replaced", "2>0 append 2 0@0 0 2; 0>2 ack 2 yes; 2-0 append 2 1@2 1").table();
        assertEquals(
                new RaftTable(
                        List.of("1", "2"),
                        List.of(
                                new RaftTable.Row("n0", "follower", 2, "n2", 0, List.of("2"), 0),
                                new RaftTable.Row("n1", "follower", 1, "n0", 0, List.of("1", "1"), 0),
                                new RaftTable.Row("n2", "leader", 2, "n2", 1, List.of("2"), 1))),
                table);
        assertEquals(
                List.of("1-2", "3-32"), after("replicated", "0>1 append 1 2@1 2" + " 1".repeat(30)).table().indexes());
    }

    @Test
    void theTableShowsIndexZeroLikeAnyOther() {
        String elected = "0>1 ask 1 -1@-1; 1>0 vote 1 yes; 0>1 append 1 -1@-1 -1";
        assertEquals(
                new RaftTable.Row("n0", "leader", 1, "n0", -1, List.of(), 0), play(elected).table().rows().getFirst());
        RaftTable table = play(elected + " 1; 1>0 ack 1 yes; 0-1 append 1 0@1 0").table();
        assertEquals(
                new RaftTable(
                        List.of("0"),
                        List.of(
                                new RaftTable.Row("n0", "leader", 1, "n0", 0, List.of("1"), 1),
                                new RaftTable.Row("n1", "follower", 1, "n0", -1, List.of("1"), 0),
                                new RaftTable.Row("n2", "follower", 0, "", -1, List.of(), 0))),
                table);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
"""
a length, wait | elected    | 0>1 append 1 0@0 1 1; 1>0 ack 1 yes
a length, wait | replicated | 0>1 append 1 2@1 3
wait           | elected    | 0>1 append 1 0@0 0; 1>0 ack 1 yes; 0>1 append 1 0@0 1 1
wait           | replicated | 0>2 append 1 0@0 3 1 1 1
wait           | replicated | 0>1 append 1 2@1 2; 1>0 ack 1 yes; 0>1 append 1 2@1 3 1
wait           | replicated | 0>1 append 1 2@1 2; 1>0 ack 1 yes; 0>1 append 1 2@1 3
wait           | replicated | 0-1 append 1 2@1 2 1; 0>2 append 1 2@1 3 1
matchIndex     | replicated | 0>1 append 1 2@1 2; 0-1 append 1 2@1 2 1; 1>0 ack 1 yes; 0>2 append 1 3@1 3
differently    | replicated | 0>1 ask 2 1@1; 1>0 vote 2 yes
differently    | replicated | 0>2 ask 2 1@1; 0>1 ask 3 1@1; 1>0 vote 3 yes
-              | replicated | kill 0; 0>1 ask 2 1@1; 1>0 vote 2 yes
-              | replicated | 1>2 ask 2 2@1; 0>1 ask 3 1@1; 1>0 vote 3 yes
""")
    void adviceAgreesWithEarlierMessages(String advice, String start, String steps) {
        String proof =
                after(start, steps).violation().orElseThrow().proof().lines(Violation.Clients.BY_PROCESS).toString();
        assertEquals(
                advice.equals("-") ? List.of() : List.of(advice.split(", ")),
                Stream.of("a length", "wait", "matchIndex", "differently").filter(proof::contains).toList(),
                proof);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
"""
v has term and ok, but needs vote_granted \
    | 0>1 {'type':'request_vote','term':1,'msg_id':7}; 1>0 {'type':'v','term':1,'ok':true,'in_reply_to':7}
RequestVote has term, li and lt, but needs last_log_index and last_log_term \
    | 0>1 {'type':'RequestVote','term':2,'li':4,'lt':1}
append_entries has term and prev_log_index, but needs prev_log_term and leader_commit \
    | 0>1 {'type':'append_entries','term':1,'prev_log_index':0}
an entry has t, but needs term \
    | 0>1 {'type':'append_entries','term':1,'entries':[{'t':1}]}
request_vote_ok has vote_granted, but needs vote_granted as a JSON boolean \
    | 1>0 {'type':'request_vote_ok','vote_granted':1}
``  | 0>1 {'type':'append_entries','term':1,'leader_id':0,'key':0,'round':3,'entries':null}
``  | 0>1 {'type':'request_vote','term':1,'msg_id':0}; 1>0 {'type':'error','in_reply_to':0,'final':true}
``  | 0>1 ask 1 0@0; 1>0 {'type':'request_vote_ok','term':1}
""")
    void fieldsUnderOtherNamesAreNamedAndOmittedZerosAreNot(String unread, String steps) {
        assertEquals(unread, String.join("; ", play(steps).describeUnreadFields()));
    }

    @Test
    void threeDeposedLeadersAreNeedlessButPreVotesDoNotCount() {
        String reign = "0>1 %1$s %2$d 0@0; 1>0 vote %2$d yes; 0>1 append %3$d 0@0 0;";
        Function<String, Optional<String>> after =
                ask ->
                        play(ELECTED
                                        + "0>1 append 1 0@0 0;"
                                        + IntStream.of(2, 3, 4)
                                                .mapToObj(term ->
                                                        reign.formatted(ask, term, ask.equals("ask") ? term : 1))
                                                .collect(Collectors.joining()))
                                .electionLog()
                                .describeNeedlessElections();
        assertTrue(after.apply("ask").orElseThrow().matches("3 leaders .* n0 began an election while it was .*"));
        assertEquals(Optional.empty(), after.apply("poll"));
    }

    @Test
    void otherProtocolsAreNotRecognized() {
        RaftChecker checker = play("0>1 {'type':'append','term':1,'entries':[]}; 1>0 {'type':'ack','term':1}");
        assertFalse(checker.hasSeenLeader());
        assertEquals(0, checker.requestCount());
    }

    @Tag("slow")
    @Test
    void noMessageCrashesIt() {
        List<String> names =
                List.of(
                        "term",
                        "term",
                        "prev_log_index",
                        "prev_log_term",
                        "entries",
                        "leader_commit",
                        "success",
                        "vote_granted",
                        "last_log_index",
                        "last_log_term",
                        "last_included_index",
                        "last_included_term",
                        "msg_id",
                        "in_reply_to",
                        "pre_vote");
        List<String> values =
                List.of(
                        "0",
                        "1",
                        "1",
                        "2",
                        "3",
                        "-1",
                        "true",
                        "true",
                        "false",
                        "null",
                        "'1'",
                        "1.5",
                        "{}",
                        "3999999999999999999",
                        "-3999999999999999999",
                        "1e400",
                        "9".repeat(30),
                        "[]",
                        "[1]",
                        "[{'term':1},{'term':2}]",
                        "[{'term':3},{'term':1},{}]",
                        "[{'term':'x'}]",
                        "[null]");
        List<String> types = List.of("'append_entries'", "'request_vote'", "'install_snapshot'", "'x'", "7", "{}");
        RandomGenerator random = new SplittableRandom(1);
        Function<List<String>, String> any = list -> list.get(random.nextInt(list.size()));
        long recognized = 0;
        for (int run = 0; run < 300; run++) {
            RaftChecker checker =
                    play(
                            Stream.generate(() ->
                                            "%d>%d {'type':%s%s}"
                                                    .formatted(
                                                            random.nextInt(3),
                                                            random.nextInt(3),
                                                            any.apply(types),
                                                            names.stream()
                                                                    .distinct()
                                                                    .filter(_ -> random.nextBoolean())
                                                                    .map(name -> ",'" + name + "':" + any.apply(values))
                                                                    .collect(Collectors.joining())))
                                    .limit(60)
                                    .collect(Collectors.joining(";")));
            assertEquals(NODES.size(), checker.table().rows().size());
            assertTrue(checker.describeUnreadFields().stream().allMatch(clause -> clause.contains(", but needs ")));
            recognized += checker.requestCount();
        }
        assertTrue(recognized > 300);
    }
}
