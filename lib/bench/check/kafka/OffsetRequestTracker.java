package bench.check.kafka;

import static bench.check.kafka.OffsetRequest.COMMIT;
import static bench.check.kafka.OffsetRequest.LIST;

import module java.base;
import bench.history.Event;
import bench.history.Op;
import bench.history.format.Json;
import tools.jackson.databind.JsonNode;

/**
 * Pairs the clients' {@code commit_offsets} and {@code list_committed_offsets} requests with their replies, and with
 * the operations that sent them. Each commit and its acknowledgement are added to {@link Commits}.
 */
final class OffsetRequestTracker {

    private final Predicate<String> isClient;
    private final Commits commits;

    /** By client, the request that is waiting for its reply. */
    private final Map<String, OffsetRequest> awaitingReply = new HashMap<>();

    /** By client, the request that has succeeded, but whose operation has not ended yet. */
    private final Map<String, OffsetRequest> awaitingCompletion = new HashMap<>();

    OffsetRequestTracker(Predicate<String> isClient, Commits commits) {
        this.isClient = isClient;
        this.commits = commits;
    }

    /** Notes any message. Returns a listing if the message is the successful reply to a client's request for one. */
    Optional<OffsetListing> onSend(long nanos, Event.Send send) {
        if (isClient.test(send.src())) {
            onRequest(nanos, send);
            return Optional.empty();
        }
        return awaitingReply.containsKey(send.dest()) ? onReply(nanos, send) : Optional.empty();
    }

    private void onRequest(long nanos, Event.Send send) {
        awaitingReply.remove(send.src()); // a client that sends again has stopped waiting for its last request
        if (!send.body().contains(COMMIT) && !send.body().contains(LIST)) {
            return; // saves parsing all other requests
        }

        OffsetRequest request = new OffsetRequest(send, nanos);
        awaitingReply.put(send.src(), request);
        if (request.type().equals(COMMIT)) {
            commits.add(request);
        }
    }

    private Optional<OffsetListing> onReply(long nanos, Event.Send send) {
        String client = send.dest();
        OffsetRequest request = awaitingReply.get(client);
        JsonNode reply = Json.tree(send.body());
        // The message may be a late reply to an earlier request of this client.
        if (!reply.path("in_reply_to").equals(request.body.path("msg_id"))) {
            return Optional.empty();
        }
        awaitingReply.remove(client);

        String replyType = reply.path("type").asString("");
        if (request.type().equals(LIST) && replyType.equals(LIST + "_ok")) {
            awaitingCompletion.put(client, request);
            return Optional.of(new OffsetListing(request, send, reply.path("offsets"), nanos));
        }
        if (request.type().equals(COMMIT) && replyType.equals(COMMIT + "_ok")) {
            awaitingCompletion.put(client, request);
            commits.acknowledge(request, nanos);
        }
        return Optional.empty();
    }

    /** Links the client's last successful request to the operation that has just ended. */
    void onCompletion(String client, Op end) {
        OffsetRequest request = awaitingCompletion.remove(client);
        if (request != null) {
            request.complete(end);
        }
    }
}
