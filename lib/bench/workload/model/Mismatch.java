package bench.workload.model;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Times;
import bench.check.MissedWrite;
import bench.check.Requirement;
import bench.check.Violation;
import bench.check.liveness.LivenessChecker;
import bench.history.Op;
import bench.history.OpError;
import bench.history.format.Json;

/**
 * A reply that differs from what the {@link Model} expects, in a run without faults that sends one request at a time.
 * It is reported as a violation with a text such as this:
 *
 * <pre>{@code
 * n1 gave a wrong reply to "read", with no fault and no other request in flight.
 *   n0: add {"delta":3} → add_ok
 *   n1: read, repeated for 30 s
 *   expected: read_ok {"value":3}
 *   got:      read_ok {"value":0}
 * }</pre>
 *
 * @param causes      the earlier changes that help to explain the expected reply, oldest first
 * @param missedWrite the write that the reply should have shown, if that is what is wrong with it
 * @param firstTry    the first try of the request; the same as {@code lastTry} if it was not repeated
 * @param waitedNanos for how long the request was repeated
 */
record Mismatch(
        List<Exchange> causes,
        Optional<MissedWrite> missedWrite,
        Exchange firstTry,
        Exchange lastTry,
        Expected expected,
        long waitedNanos) {

    /** This many changes fit into one explanation, together with the claim and the three lines of the request. */
    private static final int MAX_SHOWN_CHANGES = 3;

    private static final List<Exchange> NO_CAUSES = List.of();

    /** Returns what the mismatch violates: safety if the reply is wrong or unusable, and liveness if there is none. */
    Requirement requirement() {
        boolean isWrongAnswer = lastTry.isAnswered() || expected.isUnusable(lastTry);
        return isWrongAnswer ? Requirement.SAFETY : Requirement.LIVENESS;
    }

    /** Returns the violation for a mismatch that fails the run. */
    Violation violation() {
        if (expected.isUnusable(lastTry)) {
            return violation("unusable-reply", "gave an unusable reply to", NO_CAUSES);
        }
        if (requirement() == Requirement.SAFETY) {
            return violation("wrong-reply", "gave a wrong reply to", causes).missing(missedWrite);
        }
        if (lastTry.end().error() instanceof OpError.Timeout) {
            return violation(LivenessChecker.NO_ANSWERS, "did not answer", NO_CAUSES);
        }
        return violation(LivenessChecker.FAILED_REQUESTS, "failed", NO_CAUSES);
    }

    /** Returns the violation for a mismatch that deserves only a warning. */
    Violation warning() {
        return violation("odd-reply", "deviated from the protocol in its reply to", NO_CAUSES);
    }

    /** Returns a violation whose operations are the last few changes, the first try, and the last try. */
    private Violation violation(String anomaly, String verb, List<Exchange> changes) {
        int hiddenChanges = Math.max(0, changes.size() - MAX_SHOWN_CHANGES);
        List<Exchange> shownChanges = changes.subList(hiddenChanges, changes.size());
        Stream<Exchange> exchanges = Stream.concat(shownChanges.stream(), Stream.of(firstTry, lastTry));
        List<Op> operations = exchanges.map(Exchange::end).distinct().toList();
        Violation.Proof proof = clients -> explain(verb, hiddenChanges, shownChanges, clients);
        return new Violation(anomaly, List.of(), operations, proof);
    }

    private List<String> explain(
            String verb, int hiddenChanges, List<Exchange> shownChanges, Violation.Clients clients) {
        String type = Json.write(lastTry.request().type());
        String claim = "%s %s %s, with no fault and no other request in flight.".formatted(lastTry.node(), verb, type);
        String expectedLine = "  expected: " + expected.describe(lastTry);
        String gotLine = "  got:      " + lastTry.describeReply(clients);
        if (clients.areTraced()) { // the reader sees the requests in a trace, so they need not be listed here
            return List.of(claim, expectedLine, gotLine + describeWait(", after tries for "));
        }

        List<String> lines = new ArrayList<>();
        lines.add(claim);
        if (hiddenChanges > 0) {
            lines.add("  … " + Nouns.count(hiddenChanges, "earlier change"));
        }
        for (Exchange change : shownChanges) {
            lines.add("  " + change.describeRequest() + " → " + change.describeReply(clients));
        }
        lines.add("  " + lastTry.describeRequest() + describeWait(", repeated for "));
        lines.add(expectedLine);
        lines.add(gotLine);
        return lines;
    }

    /** Returns the prefix followed by the time of waiting, or the empty string if the client has not waited. */
    private String describeWait(String prefix) {
        return waitedNanos == 0 ? "" : prefix + Times.seconds(waitedNanos);
    }
}
