package bench.report.explain;

import module java.base;
import bench.check.kafka.OpRecords;
import bench.history.Op;
import bench.history.format.Json;

/**
 * Finds the poll that should have returned a Kafka message, which was acknowledged but never seen.
 *
 * <p>The checker cannot name this poll, because the history does not have the offsets that polls asked for. Only the
 * requests in the journal do.
 */
final class MissedPoll {

    private MissedPoll() {}

    /**
     * Returns the last poll after a send that asked for the message's offset or a lower one. If no poll did, it returns
     * the last poll after the send, whatever that asked for.
     *
     * @param send the completion of the operation that sent the message
     */
    static Optional<Op> find(Op send, Run run) {
        Map.Entry<String, Long> keyAndOffset = OpRecords.of(send).maxOffsets().entrySet().iterator().next();
        List<Op> coveringPolls = pollsThatCover(keyAndOffset.getKey(), keyAndOffset.getValue(), run);

        Optional<Op> coveringPoll = lastPollAfter(send, coveringPolls, run);
        return coveringPoll.isPresent() ? coveringPoll : lastPollAfter(send, run.history.clientOps().toList(), run);
    }

    /** Returns the completions of the polls that asked for this key, from this offset or a lower one. */
    private static List<Op> pollsThatCover(String key, long offset, Run run) {
        List<Op> polls = new ArrayList<>();
        run.index.forEachBody(
                message -> message.isClientRequest() && message.type().equals("poll"),
                (request, body) -> {
                    if (Json.tree(body).path("offsets").path(key).asLong(Long.MAX_VALUE) <= offset) {
                        request.operation().map(run.history::completionOf).ifPresent(polls::add);
                    }
                });
        polls.sort(Comparator.comparingInt(Op::index));
        return polls;
    }

    /** Returns the last of these operations that completes a poll which began after the send. */
    private static Optional<Op> lastPollAfter(Op send, List<Op> operations, Run run) {
        return operations.reversed().stream()
                .filter(op -> op.f().equals("poll") && !op.isInvoke())
                .filter(poll -> run.history.invocationOf(poll).index() > send.index())
                .findFirst();
    }
}
