package bench.workload.model;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Times;
import bench.check.Requirement;
import bench.check.Violation;
import bench.check.linear.RegisterCall;
import bench.check.liveness.LivenessChecker;
import bench.history.Op;
import bench.history.OpError;
import bench.history.format.Json;

/**
 * A reply of the quiet run that is not the one that was due.
 *
 * @param changes     the requests before it that the due reply follows from
 * @param waitedNanos for how long the request was repeated
 */
record Mismatch(List<Exchange> changes, Exchange exchange, Due due, long waitedNanos) {

    /** With the claim and the three lines of the request, they fit into one explanation. */
    private static final int MAX_SHOWN_CHANGES = 3;

    /**
     * An error breaks liveness, unless it is an answer: that a key is missing, or has another value. A reply that
     * Maelstrom cannot use is no answer.
     */
    Requirement requirement() {
        boolean isAnswer = exchange.end().isOk() || exchange.end().error() instanceof OpError.Reply(int code, _)
                && (code == RegisterCall.NO_SUCH_KEY || code == RegisterCall.PRECONDITION_FAILED);
        return isAnswer && !due.isUnusable(exchange) ? Requirement.SAFETY : Requirement.LIVENESS;
    }

    Violation violation() {
        if (due.isUnusable(exchange)) {
            return violation("unusable-reply", "gave an unusable reply to", List.of());
        } else if (requirement() == Requirement.SAFETY) {
            return violation("wrong-reply", "gave a wrong reply to", changes);
        }
        return exchange.end().error() instanceof OpError.Timeout
                ? violation(LivenessChecker.NO_ANSWERS, "did not answer", List.of())
                : violation(LivenessChecker.FAILED_REQUESTS, "failed", List.of());
    }

    private Violation violation(String anomaly, String verb, List<Exchange> before) {
        int hidden = Math.max(0, before.size() - MAX_SHOWN_CHANGES);
        List<Exchange> shown = before.subList(hidden, before.size());
        List<Exchange> missed = before.stream().filter(this::isMissed).limit(1).toList();
        List<Op> proof = Stream.concat(missed.isEmpty() ? shown.stream() : missed.stream(), Stream.of(exchange))
                .map(Exchange::end).toList();
        return new Violation(anomaly, List.of(), proof, clients -> {
            List<String> lines = new ArrayList<>(List.of("%s %s %s, with no fault and no other request under way."
                    .formatted(exchange.node(), verb, Json.write(exchange.request().get("type")))));
            String repeated = waitedNanos > 0 ? ", repeated for " + Times.seconds(waitedNanos) : "";
            if (!clients.areTraced()) {
                if (hidden > 0) {
                    lines.add("  … " + Nouns.count(hidden, "earlier change"));
                }
                shown.forEach(change -> lines.add("  " + change.describeRequest() + " → " + change.describeReply()));
                lines.add("  " + exchange.describeRequest() + repeated);
            }
            lines.add("  due:  " + due.describe(exchange));
            lines.add("  came: " + exchange.describeReply() + (clients.areTraced() ? repeated : ""));
            return lines;
        });
    }

    /** Whether the reply is a list of values, and lacks that of this change. */
    private boolean isMissed(Exchange change) {
        return change.request().values().stream().filter(Number.class::isInstance).anyMatch(value -> exchange.reply()
                .values().stream().anyMatch(field -> field instanceof List<?> values && !values.contains(value)));
    }

    Violation warning() {
        return violation("odd-reply", "bent the protocol in its reply to", List.of());
    }
}
