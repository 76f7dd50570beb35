package bench.report.explain;

import module java.base;
import bench.base.text.Times;
import bench.check.Phrases;
import bench.history.Event;
import bench.history.Op;
import bench.history.OpError;
import bench.history.format.Json;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Chooses the {@link Hint} for a failed request or a duplicate id. */
public final class Hints {

    private static final double EXACT = 1L << 53;

    private static final int TIMEOUT = 0;
    static final int KEY_DOES_NOT_EXIST = 20;

    private Hints() {
    }

    /** Whether an explanation has traced its violation to a store that answered with an old value. */
    public static boolean blamesStaleRead(Explanation story) {
        return story.advice().is("stale") || story.advice().is("two-replicas");
    }

    /** What to do about an id that was given out twice; empty if nobody can tell from the id. */
    static Optional<Hint> ofId(Object id) {
        return id == null ? Optional.of(Hint.named("no-id"))
                : id instanceof Number n && isRounded(n) ? Optional.of(Hint.named("rounded")) : Optional.empty();
    }

    /** Whether a whole number has the digits with which a double is printed, and not all of them are sure. */
    private static boolean isRounded(Number id) {
        return Math.abs(id.doubleValue()) > EXACT && new BigDecimal(Double.toString(id.doubleValue()))
                .compareTo(new BigDecimal(id.toString())) == 0;
    }

    /** What to do about requests of a workload that ended like this one. */
    static Hint ofFailure(Op end, Run run, String workload) {
        Optional<String> deafness = run.deafness(end);
        if (deafness.isPresent()) {
            return Hint.named("deaf", deafness.get());
        }
        return switch (end.error()) {
            case OpError.Reply(int code, _) -> ofError(code, end, run, workload);
            case OpError.Malformed _ -> Hint.named("messages", workload);
            case null, default -> run.droppedReply(end)
                    .map(age -> Hint.named("too-late", run.nodeOf(end), Times.seconds(age.toNanos())))
                    .orElseGet(() -> ofMissingReply(end, run, workload));
        };
    }

    private static Hint ofError(int code, Op end, Run run, String workload) {
        return switch (code) {
            case 10 -> Hint.named("no-handler");
            case 12 -> Hint.named("misfit", workload);
            case 13 -> Hint.named(run.hasUncaught(end, TIMEOUT) ? "unanswered"
                    : run.hasUncaught(end, KEY_DOES_NOT_EXIST) ? "no-key" : "exception");
            case 20 -> Hint.named(workload.equals("lin-kv") || run.usesNoService() ? "own-error" : "no-key");
            default -> Hint.named("own-error");
        };
    }

    /** Why a request got no answer in time. */
    private static Hint ofMissingReply(Op end, Run run, String workload) {
        String node = run.nodeOf(end);
        List<Event.Send> sent = run.exchange(end);
        if (sent.isEmpty()) {
            return Hint.named("messages", workload);
        } else if (sent.size() == 1) {
            Run.Answer last = run.lastAnswers.get(node);
            OptionalLong lastReply = run.hungSince(end);
            return last != null ? Hint.named("idle", last.sender(), node, Times.seconds(last.nanos()))
                    : lastReply.isPresent() ? Hint.named("locked", node, Times.seconds(lastReply.getAsLong()))
                    : Hint.named("silence", node);
        }
        String first = sent.get(1).body();
        JsonNode answers = JsonMapper.shared().readTree(first).path("in_reply_to");
        return Hint.named("wrong-reply", node, Phrases.plain(first),
                answers.isMissingNode() ? "has no in_reply_to" : "has the in_reply_to " + answers,
                Json.tree(sent.getFirst().body()).path("msg_id"), workload);
    }
}
