package bench.report.explain;

import module java.base;
import bench.history.Event;
import bench.history.Journal;
import bench.history.OpError;
import bench.history.format.Json;
import bench.net.Header;
import bench.net.Message;
import tools.jackson.databind.JsonNode;

/** Collects the answered {@code commit_offsets} requests from a Kafka run's journal. The history lacks them. */
final class KafkaCommits implements Journal {

    private static final String COMMIT = "commit_offsets";

    private static final int TIMEOUT_CODE = 0;

    /** The error codes which say that a node cannot serve now, whatever the offset is. They are not refusals. */
    private static final Set<Integer> OUTAGE_CODES = Set.of(TIMEOUT_CODE, OpError.TEMPORARILY_UNAVAILABLE);

    /** Stands for a key that has no committed offset. It is lower than any real offset. */
    private static final long NO_OFFSET = -1;

    /** A client's request to commit offsets, and the node's reply to it. */
    record Commit(Event.Send request, Event.Send reply) {

        /** Returns the offsets to commit, by key. */
        JsonNode offsets() {
            return Json.tree(request.body()).path("offsets");
        }

        boolean isAcknowledged() {
            return Header.of(reply.body()).type().equals(COMMIT + "_ok");
        }

        boolean isRefused() {
            return Header.isError(reply.body()) && !OUTAGE_CODES.contains(error().code());
        }

        OpError.Reply error() {
            JsonNode body = Json.tree(reply.body());
            return new OpError.Reply(body.path("code").asInt(OpError.UNKNOWN_CODE), body.path("text").asString(""));
        }
    }

    /** The requests that have no reply yet, by their message ids. */
    private final Map<Long, Event.Send> pending = new HashMap<>();

    /** The commits that have a reply, by the message ids of their requests. */
    private final Map<Long, Commit> answered = new HashMap<>();

    /** The last request of any client, whether or not it is a commit. */
    private Optional<Event.Send> lastRequest = Optional.empty();

    @Override
    public void record(long nanos, Event event) {
        if (!(event instanceof Event.Send send)) {
            return;
        }
        if (Message.isClient(send.src())) {
            lastRequest = Optional.of(send);
            if (Header.of(send.body()).type().equals(COMMIT)) {
                pending.put(send.id(), send);
            }
        } else if (Message.isClient(send.dest()) && send.request().isPresent()) {
            Event.Send request = pending.remove(send.request().getAsLong());
            if (request != null) {
                answered.put(request.id(), new Commit(request, send));
            }
        }
    }

    /**
     * Returns a key's highest acknowledged offset among the commits that were requested before this message, or
     * {@link #NO_OFFSET} if there is none.
     */
    long committedBefore(Event.Send message, String key) {
        return answered.values().stream()
                .filter(commit -> commit.request.id() < message.id() && commit.isAcknowledged())
                .mapToLong(commit -> commit.offsets().path(key).asLong(NO_OFFSET))
                .max()
                .orElse(NO_OFFSET);
    }

    /** Returns the last request of any client, whether or not it is a commit. */
    Optional<Event.Send> lastRequest() {
        return lastRequest;
    }

    /** Returns the commit that a request has made, if the request is a commit and the node has refused it. */
    Optional<Commit> refusalOf(long requestId) {
        return Optional.ofNullable(answered.get(requestId)).filter(Commit::isRefused);
    }
}
