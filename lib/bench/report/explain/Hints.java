package bench.report.explain;

import module java.base;
import bench.base.io.Resource;
import bench.base.text.Times;
import bench.check.Anomaly;
import bench.check.Phrases;
import bench.history.Event;
import bench.history.Op;
import bench.history.OpError;
import bench.history.format.Json;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The advice below an explanation, from {@code hints.txt}. Callers ask for an entry only if the run proves its premise.
 * Otherwise an explanation ends with the rule that was broken: see {@link Anomaly#hint}.
 */
public final class Hints {

    private static final Map<String, String> BY_NAME = Stream.of(Resource.text("bench/report/explain/hints.txt")
            .split("\n\n"))
            .skip(1).map(text -> text.replace("\n    ", " ").split(":.*\n", 2))
            .collect(Collectors.toMap(nameAndHint -> nameAndHint[0], nameAndHint -> nameAndHint[1]));

    private static final double EXACT = 1L << 53;

    /** What the helper says of a store that has no such key. */
    private static final String LACKS_KEY = "RpcError: key does not exist";

    private Hints() {
    }

    /** The lines of a hint, with these values in it. */
    public static List<String> named(String name, Object... values) {
        return BY_NAME.get(name).formatted(values).lines().map(String::strip).toList();
    }

    /** Whether an explanation has traced its violation to a store that answered with an old value. */
    public static boolean blamesStaleRead(Story story) {
        return isOneOf(story, "stale", "two-replicas");
    }

    static boolean isOneOf(Story story, String... names) {
        return Stream.of(names).map(Hints::named).anyMatch(story.hint()::equals);
    }

    /** What to do about an id that was given out twice; empty if nobody can tell from the id. */
    static Optional<List<String>> ofId(Object id) {
        return id == null ? Optional.of(named("no-id"))
                : Optional.of(named("rounded")).filter(_ -> id instanceof Number number && isRounded(number));
    }

    /** Whether a whole number has the digits with which a double is printed, and not all of them are sure. */
    private static boolean isRounded(Number id) {
        return Math.abs(id.doubleValue()) > EXACT && new BigDecimal(Double.toString(id.doubleValue()))
                .compareTo(new BigDecimal(id.toString())) == 0;
    }

    /** What to do about requests of a workload that ended like this one. */
    static List<String> ofFailure(Op end, Run run, String workload) {
        Optional<String> deafness = run.deafness(end);
        if (deafness.isPresent()) {
            return named(deafness.get().startsWith("it printed") ? "deaf-by-output" : "deaf", deafness.get());
        }
        return switch (end.error()) {
            case OpError.Reply(int code, String text) -> ofError(code, text, workload, !run.usesNoService());
            case OpError.Malformed _ -> named("messages", workload);
            case null, default -> run.log.late.contains(run.nodeOf(end)) ? named("too-late")
                    : ofMissingReply(end, run, workload);
        };
    }

    private static List<String> ofError(int code, String text, String workload, boolean usesStore) {
        return switch (code) {
            case 10 -> named("no-handler");
            case 12 -> named("misfit", workload);
            case 13 -> named(text.contains(" has not answered within ") ? "unanswered"
                    : text.endsWith(LACKS_KEY) ? "no-key" : "exception");
            case 20 -> named(workload.equals("lin-kv") || !usesStore ? "own-error" : "no-key");
            default -> named("own-error");
        };
    }

    /** Whether a request failed because a store had no such key. */
    static boolean lacksKey(Op end) {
        return end.error() instanceof OpError.Reply(_, String text) && text.endsWith(LACKS_KEY);
    }

    /** Why a request got no answer in time. */
    private static List<String> ofMissingReply(Op end, Run run, String workload) {
        String node = run.nodeOf(end);
        List<Event.Send> sent = run.exchange(end);
        if (sent.isEmpty()) {
            return named("messages", workload);
        } else if (sent.size() == 1) {
            Run.Answer last = run.lastAnswers.get(node);
            OptionalLong lastReply = run.lastReply(node);
            return last != null ? named("idle", last.sender(), node, Times.seconds(last.nanos()), workload)
                    : lastReply.isPresent() ? named("locked", node, Times.seconds(lastReply.getAsLong()))
                    : named("silence", node, workload);
        }
        String first = sent.get(1).body();
        JsonNode answers = JsonMapper.shared().readTree(first).path("in_reply_to");
        return named("wrong-reply", node, Phrases.plain(first),
                answers.isMissingNode() ? "has no in_reply_to" : "has the in_reply_to " + answers,
                Json.tree(sent.getFirst().body()).path("msg_id"), workload);
    }
}
