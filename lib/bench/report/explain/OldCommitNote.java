package bench.report.explain;

import module java.base;
import bench.check.Phrases;
import bench.check.liveness.Recovery;
import bench.history.Event;
import bench.history.History;
import bench.history.Op;
import bench.history.format.Json;
import bench.report.explain.KafkaCommits.Commit;
import bench.report.index.LinkedMessage;

/**
 * Explains a failure that comes from a Kafka node's refusal to commit an offset that is not above the committed one.
 *
 * <p>For example, one client commits offset 7, and a slower one then commits offset 5. The node must acknowledge that.
 * A client's commit is part of its poll operation, so a refusal fails the poll, and the node looks as if it were stuck
 * or skipped messages. Commits are not in the history, so this class reads them from the journal.
 */
public final class OldCommitNote {

    private static final String RULE =
            "Such a commit must be acknowledged, and the node may keep the higher offset. See: maelstrom help kafka";

    private OldCommitNote() {}

    /** Returns the explanation of a violation, with the note added if such a refusal has caused the violation. */
    public static Explanation addTo(Explanation explained, Run run) {
        ViolationDetail detail = explained.finding().detail(ViolationDetail.class).orElseThrow();
        Optional<Op> poll = failedPoll(detail, run.history);
        if (poll.isEmpty()) {
            return explained;
        }

        KafkaCommits commits = run.replay(new KafkaCommits());

        // The recovery phase comes last in a run, and ends with the request that is never served.
        boolean failsInRecovery = Recovery.isRecoveryViolation(detail.violation());
        Optional<Long> failedRequest =
                failsInRecovery
                        ? commits.lastRequest().map(Event.Send::id)
                        : run.exchange(poll.get()).stream().findFirst().map(LinkedMessage::id);
        Optional<Commit> refused = failedRequest.flatMap(commits::refusalOf);
        if (refused.isEmpty()) {
            return explained;
        }

        Commit commit = refused.get();
        for (String key : commit.offsets().propertyNames()) {
            long offset = commit.offsets().path(key).asLong();
            long committed = commits.committedBefore(commit.reply(), key);
            if (offset <= committed) {
                Explanation noted =
                        explained.withMoreLines(List.of(describeRefusal(commit, key, offset, committed), RULE));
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
            return detail.failedOp().filter(OldCommitNote::isPoll);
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
                .formatted(commit.reply().src(), offset, Json.write(key), committed);
    }

    /** Replaces the title, which claims that the node makes no progress, with one that names the refusal. */
    private static Explanation withTitleOfRefusal(Explanation explained, Commit commit, boolean isOlderOffset) {
        String offset = isOlderOffset ? "an older offset" : "the same offset again";
        String title =
                "%s must acknowledge a commit of %s, but keeps refusing it with %s."
                        .formatted(commit.reply().src(), offset, Phrases.describe(commit.error()));

        List<String> text = new ArrayList<>(explained.text());
        text.set(0, title);
        return explained.withText(text);
    }
}
