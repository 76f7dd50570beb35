import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.check.Violation;
import bench.check.liveness.LivenessChecker;
import bench.history.OpError;
import bench.run.result.RunResult;
import bench.workload.Workload;
import org.junit.jupiter.api.Test;

/** A key on which nothing succeeds for ever is noticed, and one that is only busy is not. */
class StuckKeysTest {

    private static final String TEST =
            "-w txn-rw-register --consistency-models read-uncommitted --node-count 1 "
                    + "--time-limit 30 --rate 20 --key-count 4 --max-writes-per-key 1000";

    private static List<Violation> notes(Predicate<String> isRefused) {
        RunResult run =
                FakeNode.run(
                                TEST,
                                () ->
                                        (node, message) -> {
                                            String txn = message.at("/body/txn").toString();
                                            if (FakeNode.type(message).equals("txn")) {
                                                node.reply(
                                                        message,
                                                        isRefused.test(txn)
                                                                ? "{'type': 'error', 'code': 30, 'text': 'locked'}"
                                                                : "{'type': 'txn_ok', 'txn': " + txn + "}");
                                            }
                                        })
                        .outcome();
        Workload workload = run.test().newWorkload();
        boolean hasRecoveryPhase = false; // as on upstream Maelstrom
        return new LivenessChecker(
                        run.history(), _ -> "n0", workload::isAnswer, workload.coordination(), hasRecoveryPhase)
                .findWarnings(workload::accesses).stream().filter(note -> note.anomaly().equals("stuck-key")).toList();
    }

    @Test
    void aLockThatNobodyReleases() {
        List<Violation> notes = notes(txn -> txn.matches(".*\\[\"\\w\",1,.*"));
        assertEquals(1, notes.size());
        String claim = notes.getFirst().proof().lines(Violation.Clients.BY_PROCESS).getFirst();
        assertTrue(claim.matches(".*key 1\\b.*"), claim);
        assertEquals(new OpError.Reply(30, "locked"), notes.getFirst().operations().getFirst().error());
    }

    @Test
    void aNodeThatRefusesHalfOfAllTransactions() {
        Iterator<Integer> dice = new SplittableRandom(1).ints(0, 2).iterator();
        assertEquals(List.of(), notes(_ -> dice.next() == 0));
    }
}
