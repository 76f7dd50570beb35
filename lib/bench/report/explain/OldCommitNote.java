package bench.report.explain;

import module java.base;
import bench.check.Phrases;
import bench.check.liveness.Recovery;
import bench.history.Event;
import bench.history.History;
import bench.history.Journal;
import bench.history.Op;
import bench.history.OpError;
import bench.history.format.Json;
import bench.net.Header;
import bench.net.Message;
import tools.jackson.databind.JsonNode;

/**
 * Explains a failure at which a Kafka node has refused to commit an offset that is not above the committed one. Such a
 * node looks as if it were stuck, or skipped messages. Commits are not in the history, so this reads the journal.
 */
public final class OldCommitNote {

    private static final String COMMIT = "commit_offsets";
    private static final String RULE =
            "Such a commit must be acknowledged, and the node may keep the higher offset. See: maelstrom help kafka";

    /** Timeout, and temporarily unavailable. They say that a node cannot serve now, whatever the offset is. */
    private static final Set<Integer> CODES_OF_OUTAGES = Set.of(0, OpError.TEMPORARILY_UNAVAILABLE);

    private OldCommitNote() {}

    /** A client's request, and the node's reply to it. */
    private record Exchange(Event.Send request, Event.Send reply) {

        JsonNode offsets() {
            return Json.tree(request.body()).path("offsets");
        }

        boolean isAcknowledged() {
            return Header.of(reply.body()).type().equals(COMMIT + "_ok");
        }

        OpError.Reply error() {
            JsonNode body = Json.tree(reply.body());
            return new OpError.Reply(body.path("code").asInt(OpError.UNKNOWN_CODE), body.path("text").asString(""));
        }
    }

    /** Collects the commits of clients that got a reply. */
    private static final class Commits implements Journal {

        private final Map<Long, Event.Send> pending = new HashMap<>();

        /** By the id of the request. */
        private final Map<Long, Exchange> answered = new HashMap<>();

        /** Of any type. */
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
                    answered.put(request.id(), new Exchange(request, send));
                }
            }
        }

        /** The highest acknowledged offset of a key among the commits that were sent before this message, or -1. */
        long committedBefore(Event.Send message, String key) {
            return answered.values().stream()
                    .filter(commit -> commit.request.id() < message.id() && commit.isAcknowledged())
                    .mapToLong(commit -> commit.offsets().path(key).asLong(-1))
                    .max()
                    .orElse(-1);
        }
    }

    /** Returns the explanation of a violation with the note, if its failed request is such a commit. */
    public static Explanation addTo(Explanation explained, Run run) {
        ViolationDetail detail = explained.finding().detail(ViolationDetail.class).orElseThrow();
        Optional<Op> poll = failedPoll(detail, run.history);
        if (poll.isEmpty()) {
            return explained;
        }
        Commits commits = run.replay(new Commits());
        // The recovery phase comes last in a run, and ends with the request that is never served.
        boolean isRepeated = Recovery.isFailedBy(detail.violation());
        Optional<Event.Send> request = isRepeated ? commits.lastRequest : run.exchange(poll.get()).stream().findFirst();
        Exchange failed = request.isPresent() ? commits.answered.get(request.get().id()) : null;
        if (failed == null || !isRefusal(failed)) {
            return explained;
        }
        for (String key : failed.offsets().propertyNames()) {
            long offset = failed.offsets().path(key).asLong();
            long committed = commits.committedBefore(failed.reply, key);
            if (offset <= committed) {
                String fact =
                        "%s refused to commit offset %d of key %s, when %d was committed. That fails the poll."
                                .formatted(failed.reply.src(), offset, Json.write(key), committed);
                Explanation noted = explained.and(List.of(fact, RULE));
                return isRepeated ? withTitle(noted, failed, offset < committed) : noted;
            }
        }
        return explained;
    }

    /**
     * The poll whose failure has caused a violation. A commit is part of a poll, and fails it. The client still goes on
     * behind the messages that it got, so its next poll seems to skip them.
     */
    private static Optional<Op> failedPoll(ViolationDetail detail, History history) {
        if (!detail.violation().anomaly().equals("poll-skip")) {
            return detail.failed().filter(op -> op.f().equals("poll"));
        }
        List<Op> polls = detail.violation().operations().stream().filter(op -> op.f().equals("poll")).toList();
        Op before = polls.getFirst();
        Op after = polls.getLast();
        return history.clientOps()
                .filter(op -> before.index() < op.index() && op.index() < after.index())
                .filter(op -> op.isFail() && op.f().equals("poll") && op.process() == after.process())
                .findFirst();
    }

    private static boolean isRefusal(Exchange commit) {
        return Header.isError(commit.reply.body()) && !CODES_OF_OUTAGES.contains(commit.error().code());
    }

    /** Replaces the claim that the node makes no progress. */
    private static Explanation withTitle(Explanation explained, Exchange refused, boolean isOlder) {
        List<String> text = new ArrayList<>(explained.text());
        text.set(
                0,
                "%s must acknowledge a commit of %s, but keeps refusing it with %s."
                        .formatted(
                                refused.reply.src(),
                                isOlder ? "an older offset" : "the same offset again",
                                Phrases.describe(refused.error())));
        return explained.withText(text);
    }
}
