package bench.check.kafka;

import module java.base;
import bench.base.text.Times;
import bench.check.kafka.Commits.Commit;
import bench.history.Event;
import bench.history.format.Json;
import tools.jackson.databind.JsonNode;

/**
 * A node's successful reply to {@code list_committed_offsets}, with the sentences that say what is wrong with it.
 *
 * @param offsets the reply's JSON object that maps keys to offsets
 * @param nanos   when the node sent the reply
 */
record OffsetListing(OffsetRequest request, Event.Send reply, JsonNode offsets, long nanos) {

    String node() {
        return request.node();
    }

    /** Returns the keys that the client asked for. */
    List<String> keys() {
        List<String> keys = new ArrayList<>();
        request.body.path("keys").forEach(key -> keys.add(key.asString("")));
        return keys;
    }

    /** Returns the offset that is listed for a key, or 0 if there is none. */
    long offsetOf(String key) {
        return offsets.path(key).asLong(0);
    }

    /** Returns the sentence for a key whose listed offset nobody has committed. */
    String describeUncommitted(String key) {
        return describe(key) + ", but no client had committed that offset.";
    }

    /** Returns the sentences for a commit that this listing should have shown. */
    String describeMissed(Commit commit) {
        String acknowledgedAt = Times.seconds(commit.request().acknowledgedNanos());
        String sentence =
                "%s, but it had acknowledged a commit of offset %d at %s."
                        .formatted(describe(commit.key()), commit.offset(), acknowledgedAt);
        if (commit.request().client().equals(request.client())) {
            return sentence;
        }
        return sentence + " Another client asked, but all clients share the committed offsets.";
    }

    private String describe(String key) {
        String listed = offsets.has(key) ? "the committed offset " + offsets.get(key) : "no committed offset";
        return "At %s, %s listed %s for key %s".formatted(Times.seconds(nanos), node(), listed, Json.write(key));
    }
}
