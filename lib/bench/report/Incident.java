package bench.report;

import module java.base;
import bench.finding.Detail;
import bench.finding.Finding;
import bench.run.log.Occurrence;
import bench.run.log.Occurrence.Effect;

/**
 * A bug of the nodes that the history does not show, such as a logged exception, a misuse of the helper, or a reply
 * that answers no request.
 *
 * @param occurrences each time that a node has logged it, in the order of time; empty if it was not found in a log
 */
record Incident(Finding finding, List<Occurrence> occurrences) {

    /** Returns the incident for a finding that does not come from a log. */
    static Incident withoutOccurrences(Finding finding) {
        return new Incident(finding, List.of());
    }

    /** Returns when the incident began. That is 0 for a misuse of the helper, which is in the code from the start. */
    static long beginNanos(Finding finding) {
        return finding.kind() == Finding.Kind.MISUSE ? 0 : finding.nanos().orElseThrow();
    }

    /** Whether the incident has stopped a node, or one of its threads, for the rest of the run. */
    boolean isPermanent() {
        return finding.kind() == Finding.Kind.DEAF_NODE || finding.detail() == Detail.Plain.ENDED_THREAD;
    }

    /** Whether any occurrence had this effect on the node's work. */
    boolean hasEffect(Effect effect) {
        return occurrences.stream().anyMatch(occurrence -> occurrence.effect() == effect);
    }

    /**
     * Returns the occurrences up to and including this time. A misuse of the helper is included even if it was logged
     * later, because the helper logs it only once, but the mistake is in the code all the time.
     */
    Stream<Occurrence> occurrencesUntil(long nanos) {
        return occurrences.stream()
                .filter(occurrence -> occurrence.nanos() <= nanos || occurrence.effect() == Effect.OBJECTED);
    }
}
