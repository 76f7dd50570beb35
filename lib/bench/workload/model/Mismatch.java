package bench.workload.model;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Times;
import bench.check.Requirement;
import bench.check.Violation;
import bench.check.liveness.LivenessChecker;
import bench.history.Op;
import bench.history.OpError;
import bench.history.format.Json;

/**
 * A reply of the quiet run that is not the expected one. The operations of its violation are a few of the causes, then
 * the first try of the request, and then the last try, if there were several.
 *
 * @param causes      the earlier changes that bear on the request
 * @param waitedNanos for how long the request was repeated
 */
record Mismatch(List<Exchange> causes, Exchange firstTry, Exchange lastTry, Expected expected, long waitedNanos) {

    /** With the claim and the three lines of the request, they fit into one explanation. */
    private static final int MAX_SHOWN_CHANGES = 3;

    /** A wrong answer breaks safety, and anything else liveness. A reply that Maelstrom cannot use is no answer. */
    Requirement requirement() {
        return lastTry.isAnswered() && !expected.isUnusable(lastTry) ? Requirement.SAFETY : Requirement.LIVENESS;
    }

    Violation violation() {
        if (expected.isUnusable(lastTry)) {
            return violation("unusable-reply", "gave an unusable reply to", List.of());
        } else if (requirement() == Requirement.SAFETY) {
            return violation("wrong-reply", "gave a wrong reply to", causes);
        }
        return lastTry.end().error() instanceof OpError.Timeout
                ? violation(LivenessChecker.NO_ANSWERS, "did not answer", List.of())
                : violation(LivenessChecker.FAILED_REQUESTS, "failed", List.of());
    }

    Violation warning() {
        return violation("odd-reply", "deviated from the protocol in its reply to", List.of());
    }

    private Violation violation(String anomaly, String verb, List<Exchange> before) {
        int hidden = Math.max(0, before.size() - MAX_SHOWN_CHANGES);
        List<Exchange> shown = before.subList(hidden, before.size());
        List<Op> proof =
                Stream.concat(shown.stream(), Stream.of(firstTry, lastTry)).map(Exchange::end).distinct().toList();
        return new Violation(
                anomaly,
                List.of(),
                proof,
                clients -> {
                    List<String> lines =
                            new ArrayList<>(
                                    List.of(
                                            "%s %s %s, with no fault and no other request in flight."
                                                    .formatted(
                                                            lastTry.node(),
                                                            verb,
                                                            Json.write(lastTry.request().type()))));
                    String repeated =
                            waitedNanos == 0
                                    ? ""
                                    : (clients.areTraced() ? ", after tries for " : ", repeated for ")
                                            + Times.seconds(waitedNanos);
                    if (!clients.areTraced()) {
                        if (hidden > 0) {
                            lines.add("  … " + Nouns.count(hidden, "earlier change"));
                        }
                        shown.forEach(change ->
                                lines.add("  " + change.describeRequest() + " → " + change.describeReply(clients)));
                        lines.add("  " + lastTry.describeRequest() + repeated);
                    }
                    lines.add("  expected: " + expected.describe(lastTry));
                    lines.add("  got:      " + lastTry.describeReply(clients) + (clients.areTraced() ? repeated : ""));
                    return lines;
                });
    }
}
