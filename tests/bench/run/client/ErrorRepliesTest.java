import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.check.Verdict;
import bench.check.Violation;
import bench.check.liveness.LivenessChecker;
import bench.history.History;
import bench.history.Op;
import bench.history.OpError;
import bench.run.TestOptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The errors with which nodes answered clients are told, as far as a right node would not send them. */
@Tag("quick")
class ErrorRepliesTest {

    /**
     * Two workers for each of the nodes n0 and n1: the processes 0 and 2 are n0's clients.
     *
     * @param ends a line has a process, an operation, and the code and text of its error if it did not succeed
     */
    private static void assertSaid(String workload, String ends, String... said) {
        History.Recorder recorder = new History.Recorder();
        for (String line : ends.lines().toList()) {
            String[] words = line.split(" ", 4);
            int process = Integer.parseInt(words[0]);
            OpError error =
                    words.length == 4
                            ? new OpError.Reply(Integer.parseInt(words[2]), words[3])
                            : words.length == 3 ? OpError.of(words[2]) : null;
            Object value = workload.equals("broadcast") ? null : List.of();
            recorder.add(0, Op.Type.INVOKE, process, words[1], value, null, List.of());
            recorder.add(1, error == null ? Op.Type.OK : Op.Type.INFO, process, words[1], value, error, List.of());
        }
        TestOptions test = Scripts.parse(List.of("-w", workload, "--node-count", "2", "--concurrency", "2n"), 1);
        List<Violation> warnings =
                new LivenessChecker(
                                recorder.history(),
                                op -> test.settings().nodeOf(op.process()),
                                test.newWorkload()::isAnswer,
                                test.newWorkload().coordination(),
                                false)
                        .findWarnings(test.newWorkload()::accesses);
        assertEquals(List.of(said), Verdict.of(Map.of(), warnings).complaints());
    }

    /** Process 6 is again n0's client, after an unknown outcome. */
    @Test
    void aFailedHandlerIsToldWithItsOwnText() {
        assertSaid(
                "broadcast",
                """
                0 broadcast
                0 broadcast 13 want int, got 3.5
                6 broadcast 13 want int, got 4.5
                1 read
                1 read 20 no such key
                """,
                "n0 answered 2 broadcast requests with error 13: want int, got 3.5",
                "n1 answered 1 read request with error 20: no such key");
    }

    /** But a field that is missing is no value, nor is the place of a mistake. */
    @Test
    void errorsThatDifferOnlyInValuesAreOne() {
        assertSaid(
                "kafka",
                """
                0 send
                0 send 13 no key k7 in {1: [2, 3]}
                0 send 13 no key k12 in {}
                0 send 13 no log "8" for n0
                0 send 13 no log "11" for n1
                0 send 13 no field 'msg'
                0 send 13 no field 'key'
                0 send 13 a.go:7: nil
                0 send 13 a.go:9: nil
                """,
                "n0 answered 2 send requests with error 13: no key k7 in {1: [2, 3]}",
                "n0 answered 2 send requests with error 13: no log \"8\" for n0",
                "n0 answered 1 send request with error 13: no field 'msg'");
    }

    @Test
    void severalNodesAreOneLineAndAnUnknownCodeIsCalledSo() {
        assertSaid(
                "txn-rw-register",
                "0 txn\n0 txn -1 oops\n1 txn -1 oops",
                "n0 and 1 more answered 2 transactions with an error without a numeric code that Maelstrom knows: "
                        + "oops");
    }

    @Test
    void errorsThatRightNodesSendAreNoNews() {
        assertSaid(
                "lin-kv",
                "0 cas\n0 read\n0 cas 22 expected 3\n0 read 20 not found\n0 read 11 no leader\n"
                        + "0 read net-timeout");
    }

    /** A cut explains it. Without one, somebody who should have answered did not. */
    @Test
    void anAnswerThatWaitedInVainIsNewsOnlyWithoutFaults() {
        String ends = "0 add\n0 add 13 deadline exceeded\n";
        assertSaid("g-counter", ends, "n0 answered 1 add request with error 13: deadline exceeded");
        assertSaid("g-counter", ends + Op.NEMESIS + " start-kill");
    }

    @Test
    void whatNeverSucceededIsLeftToTheVerdict() {
        assertSaid("broadcast", "0 read 13 oops");
    }
}
