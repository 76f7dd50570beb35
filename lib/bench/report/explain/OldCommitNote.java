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
 * Explains a failure that comes from a Kafka node's refusal to commit an offset that is not above the committed one.
 *
 * <p>For example, one client commits offset 7, and a slower one then commits offset 5. The node must acknowledge that.
 * A client's commit is part of its poll operation, so a refusal fails the poll, and the node looks as if it were stuck
 * or skipped messages. Commits are not in the history, so this class reads them from the journal.
 */
public final class OldCommitNote {

    private static final String COMMIT = "commit_offsets";
    private static final String RULE =
            "Such a commit must be acknowledged, and the node may keep the higher offset. See: maelstrom help kafka";

    private static final int TIMEOUT_CODE = 0;

    /** The error codes which say that a node cannot serve now, whatever the offset is. They are not refusals. */
    private static final Set<Integer> OUTAGE_CODES = Set.of(TIMEOUT_CODE, OpError.TEMPORARILY_UNAVAILABLE);

    /** Stands for a key that has no committed offset. It is lower than any real offset. */
    private static final long NO_OFFSET = -1;

    private OldCommitNote() {}

    /** A client's request to commit offsets, and the node's reply to it. */
    private record Commit(Event.Send request, Event.Send reply) {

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

    /** Collects from a journal the commits that got a reply. */
    private static final class CommitCollector implements Journal {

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

        /** Returns a key's highest acknowledged offset among the commits that were requested before this message. */
        long committedBefore(Event.Send message, String key) {
            return answered.values().stream()
                    .filter(commit -> commit.request.id() < message.id() && commit.isAcknowledged())
                    .mapToLong(commit -> commit.offsets().path(key).asLong(NO_OFFSET))
                    .max()
                    .orElse(NO_OFFSET);
        }
    }

    /** Returns the explanation of a violation, with the note added if such a refusal has caused the violation. */
    public static Explanation addTo(Explanation explained, Run run) {
        ViolationDetail detail = explained.finding().detail(ViolationDetail.class).orElseThrow();
        Optional<Op> poll = failedPoll(detail, run.history);
        if (poll.isEmpty()) {
            return explained;
        }

        // The recovery phase comes last in a run, and ends with the request that is never served.
        CommitCollector commits = run.replay(new CommitCollector());
        boolean failsInRecovery = Recovery.hasReported(detail.violation());
        Optional<Event.Send> failedRequest =
                failsInRecovery ? commits.lastRequest : run.exchange(poll.get()).stream().findFirst();
        Optional<Commit> refused =
                failedRequest.map(request -> commits.answered.get(request.id())).filter(Commit::isRefused);
        if (refused.isEmpty()) {
            return explained;
        }

        Commit commit = refused.get();
        for (String key : commit.offsets().propertyNames()) {
            long offset = commit.offsets().path(key).asLong();
            long committed = commits.committedBefore(commit.reply, key);
            if (offset <= committed) {
                Explanation noted = explained.and(List.of(describeRefusal(commit, key, offset, committed), RULE));
                return failsInRecovery ? withTitleOfRefusal(noted, commit, offset < committed) : noted;
            }
        }
        return explained;
    }

    /**
     * Returns the failed poll behind a violation, if there is one.
     *
     * <p>For a skip, that is a failed poll between the two polls of the proof. When only the commit fails, the client
     * still continues after the messages that it got, so its next poll seems to skip them.
     */
    private static Optional<Op> failedPoll(ViolationDetail detail, History history) {
        if (!detail.violation().anomaly().equals("poll-skip")) {
            return detail.failed().filter(OldCommitNote::isPoll);
        }
        List<Op> polls = detail.violation().operations().stream().filter(OldCommitNote::isPoll).toList();
        Op beforeSkip = polls.getFirst();
        Op afterSkip = polls.getLast();
        return history.clientOps()
                .filter(op -> beforeSkip.index() < op.index() && op.index() < afterSkip.index())
                .filter(op -> op.isFail() && isPoll(op) && op.process() == afterSkip.process())
                .findFirst();
    }

    private static boolean isPoll(Op op) {
        return op.f().equals("poll");
    }

    private static String describeRefusal(Commit commit, String key, long offset, long committed) {
        return "%s refused to commit offset %d of key %s, when %d was committed. That fails the poll."
                .formatted(commit.reply.src(), offset, Json.write(key), committed);
    }

    /** Replaces the title, which claims that the node makes no progress, with one that names the refusal. */
    private static Explanation withTitleOfRefusal(Explanation explained, Commit commit, boolean isOlderOffset) {
        String offset = isOlderOffset ? "an older offset" : "the same offset again";
        String title =
                "%s must acknowledge a commit of %s, but keeps refusing it with %s."
                        .formatted(commit.reply.src(), offset, Phrases.describe(commit.error()));

        List<String> text = new ArrayList<>(explained.text());
        text.set(0, title);
        return explained.withText(text);
    }
}
