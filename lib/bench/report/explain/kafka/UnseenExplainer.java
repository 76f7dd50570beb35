package bench.report.explain.kafka;

import module java.base;
import bench.check.Phrases;
import bench.check.kafka.OpRecords;
import bench.history.Event;
import bench.history.Op;
import bench.history.format.Json;
import bench.net.Message;
import bench.report.explain.Explanation;
import bench.report.explain.Hint;
import bench.report.explain.Run;
import tools.jackson.databind.JsonNode;

/** Shows the poll that ought to have returned a message which no poll returned, and its answer. */
public final class UnseenExplainer {

    private final Op send;
    private final Run run;
    private final String key;
    private final long offset;
    /** By client, the offset from which its current poll asks for the key. The history does not have it. */
    private final Map<String, Long> pending = new HashMap<>();
    /** The polls that began after the send, and asked for its offset or a lower one. */
    private final List<Poll> polls = new ArrayList<>();

    private record Poll(Op end, long from) {
    }

    /** @param send the acknowledged send of the message */
    public UnseenExplainer(Op send, Run run) {
        Map.Entry<String, Long> place = OpRecords.of(send).maxOffsets().entrySet().iterator().next();
        this.send = send;
        this.run = run;
        this.key = place.getKey();
        this.offset = place.getValue();
        run.replay((_, event) -> note(event));
    }

    private void note(Event event) {
        if (event instanceof Event.Send request && Message.isClient(request.src())) {
            JsonNode body = Json.tree(request.body());
            JsonNode from = body.path("offsets").path(key);
            if (body.path("type").asString("").equals("poll") && from.canConvertToLong()) {
                pending.put(request.src(), from.longValue());
            }
        } else if (event instanceof Event.Operation(Op op, _, String client) && !op.isInvoke()) {
            Long from = pending.remove(client);
            if (from != null && from <= offset && isLaterPoll(op)) {
                polls.add(new Poll(op, from));
            }
        }
    }

    private boolean isLaterPoll(Op op) {
        return op.f().equals("poll") && !op.isInvoke() && run.history.invocationOf(op).index() > send.index();
    }

    /** The last poll that should have returned the message. */
    public Optional<Op> lastPoll() {
        return polls.isEmpty() ? run.history.clientOps().filter(this::isLaterPoll).reduce((_, op) -> op)
                : Optional.of(polls.getLast().end);
    }

    /** @param ofFailure gives the advice for a poll that failed */
    public Explanation tell(Explanation usual, Function<Op, Hint> ofFailure) {
        Optional<Op> last = lastPoll();
        if (last.isEmpty()) {
            return usual;
        }
        Op poll = last.get();
        Explanation story = usual.withOperations(List.of(poll, send));
        if (!poll.isOk()) {
            return story.and(List.of("Messages in a failed poll do not count. One such poll was that of %s%s."
                    .formatted(run.clients().at(poll), Phrases.because(poll)))).withHint(ofFailure.apply(poll));
        }
        return polls.isEmpty() ? story : story.and(List.of(describe(polls.getLast())));
    }

    private String describe(Poll poll) {
        List<List<Object>> answer = OpRecords.of(poll.end).messages().getOrDefault(key, List.of()).stream()
                .map(message -> Arrays.asList(message.offset(), message.value())).toList();
        return "It has offset %d. The poll of %s asked for key %s from offset %d, and got %s.".formatted(offset,
                run.clients().at(poll.end), Json.write(key), poll.from,
                answer.isEmpty() ? "no messages" : Phrases.brief(answer));
    }
}
