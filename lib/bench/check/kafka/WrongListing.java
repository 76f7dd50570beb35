package bench.check.kafka;

import module java.base;
import bench.check.Violation;

/**
 * A reply to {@code list_committed_offsets} that is stale or has an uncommitted offset, with the sentence that says so.
 *
 * @param messages the messages of the proof that are not part of the listing's operation, such as the missed commit
 */
record WrongListing(OffsetRequest request, String sentence, List<Object> messages) {

    /** Returns a violation that shows the first of these listings, and counts the others. */
    static Violation violation(String anomaly, List<WrongListing> listings) {
        WrongListing first = listings.getFirst();
        Violation.Proof proof = _ -> List.of(first.sentence);
        Violation.Others others = new Violation.Others(listings.size() - 1, "listing", List.of());
        return new Violation(anomaly, first.messages, first.request.completion(), proof, others);
    }
}
