package bench.report.explain;

import module java.base;

import bench.check.Violation;
import bench.check.liveness.Recovery;
import bench.history.Body;
import bench.history.History;
import bench.history.Op;
import bench.history.OpError;
import bench.report.index.LinkedMessage;
import bench.report.index.RunIndex;
import tools.jackson.databind.JsonNode;

/**
 * A Kafka node's refusal to commit an offset that is not above the committed one.
 *
 * <p>For example, one client commits offset 7, and a slower one then commits offset 5. The node must acknowledge that.
 * A client's commit is part of its poll operation, so a refusal fails the poll, and the node looks as if it were stuck
 * or skipped messages. Commits are not in the history, so only the journal shows this.
 *
 * @param committed the key's highest offset that any node had acknowledged before
 */
public record RefusedCommit(String node, String key, long offset, long committed, OpError.Reply error) {

    private static final String COMMIT = "commit_offsets";

    /** The error codes which say that a node cannot serve now, whatever the offset is. They are not refusals. */
    private static final Set<Integer> OUTAGE_CODES = Set.of(OpError.TIMED_OUT, OpError.TEMPORARILY_UNAVAILABLE);

    /** Returns the refusal that has caused a violation, if one has. */
    static Optional<RefusedCommit> behind(Violation violation, Optional<Op> failedOp, Run run) {
        Optional<Op> poll = failedPoll(violation, failedOp, run.history);
        if (poll.isEmpty()) {
            return Optional.empty();
        }
        // The recovery phase comes last in a run, and ends with the request that is never served.
        Stream<LinkedMessage> requests =
                Recovery.isRecoveryViolation(violation)
                        ? run.index.messages().reversed().stream().filter(LinkedMessage::isClientRequest)
                        : run.exchange(poll.get()).stream();
        Optional<LinkedMessage> error =
                requests.findFirst()
                        .filter(request -> request.type().equals(COMMIT))
                        .flatMap(LinkedMessage::reply)
                        .filter(reply -> reply.header().isError());
        return error.flatMap(reply -> ofError(reply, run.index));
    }

    /** Returns the refusal for an error reply to a commit, if one of its offsets had been acknowledged before. */
    private static Optional<RefusedCommit> ofError(LinkedMessage reply, RunIndex index) {
        LinkedMessage refused = reply.request().orElseThrow();
        Map<LinkedMessage, Body> bodies = index.bodies(List.of(refused, reply));
        JsonNode body = bodies.get(reply).json();
        OpError.Reply error =
                new OpError.Reply(body.path("code").asInt(OpError.UNKNOWN_CODE), body.path("text").asString(""));
        if (OUTAGE_CODES.contains(error.code())) {
            return Optional.empty();
        }

        Map<String, Long> committed = new HashMap<>();
        index.forEachBody(
                request -> request.id() < reply.id() && isAcknowledgedCommit(request),
                (_, commit) -> offsetsIn(commit).forEach((key, offset) -> committed.merge(key, offset, Math::max)));
        for (Map.Entry<String, Long> wanted : offsetsIn(bodies.get(refused)).entrySet()) {
            String key = wanted.getKey();
            if (committed.containsKey(key) && wanted.getValue() <= committed.get(key)) {
                return Optional.of(new RefusedCommit(reply.src(), key, wanted.getValue(), committed.get(key), error));
            }
        }
        return Optional.empty();
    }

    private static boolean isAcknowledgedCommit(LinkedMessage message) {
        boolean isAcknowledged = message.reply().filter(reply -> reply.type().equals(COMMIT + "_ok")).isPresent();
        return message.isClientRequest() && message.type().equals(COMMIT) && isAcknowledged;
    }

    private static Map<String, Long> offsetsIn(Body commit) {
        Map<String, Long> offsets = new LinkedHashMap<>();
        commit.json().path("offsets").forEachEntry((key, offset) -> offsets.put(key, offset.asLong()));
        return offsets;
    }

    /**
     * Returns the failed poll behind a violation, if there is one.
     *
     * <p>For a skip, that is a failed poll between the two polls of the proof. When only the commit fails, the client
     * still continues after the messages that it got, so its next poll seems to skip them.
     */
    private static Optional<Op> failedPoll(Violation violation, Optional<Op> failedOp, History history) {
        if (!violation.anomaly().equals("poll-skip")) {
            return failedOp.filter(RefusedCommit::isPoll);
        }
        List<Op> polls = violation.operations().stream().filter(RefusedCommit::isPoll).toList();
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
}
