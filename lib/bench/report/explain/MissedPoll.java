package bench.report.explain;

import module java.base;
import bench.check.kafka.OpRecords;
import bench.history.Event;
import bench.history.Op;
import bench.history.format.Json;
import bench.net.Message;
import tools.jackson.databind.JsonNode;

/** Completes the proof of an unseen message. The history does not have the offsets that polls asked for. */
final class MissedPoll {

    private MissedPoll() {}

    /** The last poll after this send that asked for its offset or a lower one; otherwise the last poll of all. */
    static Optional<Op> find(Op send, Run run) {
        Map.Entry<String, Long> place = OpRecords.of(send).maxOffsets().entrySet().iterator().next();
        Predicate<Op> isLaterPoll =
                op -> op.f().equals("poll") && !op.isInvoke() && run.history.invocationOf(op).index() > send.index();
        Set<String> asking = new HashSet<>();
        List<Op> polls = new ArrayList<>();
        run.replay((_, event) -> {
            if (event instanceof Event.Send request && Message.isClient(request.src())) {
                JsonNode body = Json.tree(request.body());
                if (body.path("type").asString("").equals("poll")
                        && body.path("offsets").path(place.getKey()).asLong(Long.MAX_VALUE) <= place.getValue()) {
                    asking.add(request.src());
                }
            } else if (event instanceof Event.Operation end && asking.remove(end.client())) {
                polls.add(end.op());
            }
        });
        return Stream.concat(run.history.clientOps(), polls.stream()).filter(isLaterPoll).reduce((_, last) -> last);
    }
}
