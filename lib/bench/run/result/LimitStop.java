package bench.run.result;

import module java.base;
import bench.base.text.Times;
import bench.check.Stats;
import bench.check.Status;
import bench.check.Verdict;
import bench.check.Violation;
import bench.finding.Code;
import bench.finding.Finding;
import bench.history.History;
import bench.history.format.EdnMap;
import bench.history.format.Keyword;
import bench.net.Network;
import bench.run.TestOptions;
import bench.run.monitor.ByteLimitMonitor;

/**
 * Records that a run was stopped early, because its nodes sent too much.
 *
 * <p>The limit alone gives such a run its verdict. To the checkers, the values and requests that were in flight would
 * look lost. Its {@code results.edn} has none of the usual metrics, so that no table or chart can take a partial rate
 * for a result. The stop is recorded under {@code :limits :msgs-per-op :stopped} or {@code :limits :bytes :stopped}
 * instead.
 *
 * @param nanos when the run was stopped
 * @param operations how many operations the clients had begun by then
 * @param messagesPerOperation the server messages per operation up to then
 */
public record LimitStop(Limit limit, long nanos, long operations, double messagesPerOperation) {

    private static final String STOPPED = "stopped";
    private static final String TIME = "time";
    private static final String OPERATIONS = "operations";
    private static final String RATE = "msgs-per-op-so-far";

    /** A limit at which a run may be stopped. */
    public enum Limit {
        /** The level's limit on messages per operation. A run that can no longer meet it is invalid. */
        MESSAGES(Judge.MSGS_PER_OP, Status.INVALID),
        /** The bench's own limit on bytes. A correct node may pass it, so the run has no verdict. */
        BYTES("bytes", Status.UNKNOWN);

        /** The limit's name in {@code results.edn}. */
        private final String key;

        private final Status ending;

        Limit(String key, Status ending) {
            this.key = key;
            this.ending = ending;
        }
    }

    /** Returns the stop of the run that has this {@code results.edn}, or empty if the run was not stopped. */
    public static Optional<LimitStop> inResults(EdnMap results) {
        return inLimits(results.child(Judge.LIMITS));
    }

    /** Returns the stop of the run that has these verdicts, or empty if the run was not stopped. */
    static Optional<LimitStop> inVerdicts(Map<String, Verdict> verdicts) {
        Verdict limits = verdicts.get(Judge.LIMITS);
        return limits == null ? Optional.empty() : inLimits(limits.fields());
    }

    private static Optional<LimitStop> inLimits(EdnMap limits) {
        for (Limit limit : Limit.values()) {
            EdnMap stop = limits.child(limit.key).child(STOPPED);
            Optional<Long> time = stop.get(TIME, Number.class).map(Number::longValue);
            Optional<Long> operations = stop.get(OPERATIONS, Number.class).map(Number::longValue);
            Optional<Double> rate = stop.get(RATE, Number.class).map(Number::doubleValue);
            if (time.isPresent() && operations.isPresent() && rate.isPresent()) {
                return Optional.of(new LimitStop(limit, time.get(), operations.get(), rate.get()));
            }
        }
        return Optional.empty();
    }

    /** Returns the result of a run that was stopped at this time, as it could no longer meet its limit on messages. */
    public static RunResult atMessageLimit(
            TestOptions options, long nanos, History history, Network.Stats traffic, List<Finding> findings) {
        LimitStop stop = of(Limit.MESSAGES, nanos, history, traffic);
        double limit = options.limits().maxMsgsPerOp();
        String sentence =
                "The run was stopped at %s, with %s server messages per operation so far; the limit is %s."
                        .formatted(
                                Times.seconds(nanos),
                                Figures.digits(stop.messagesPerOperation, limit),
                                Figures.digits(limit, stop.messagesPerOperation));
        List<String> proof = List.of(sentence, "The nodes had already sent more messages than the whole run may have.");
        Violation violation = new Violation(Judge.LIMITS, List.of(Judge.MSGS_PER_OP), List.of(), _ -> proof);
        return resultWith(stop.verdict(limit, violation), options, history, traffic, findings);
    }

    /** Returns the result of a run that was stopped when it passed its limit on bytes. */
    public static RunResult atByteLimit(
            TestOptions options,
            ByteLimitMonitor.Excess excess,
            History history,
            Network.Stats traffic,
            List<Finding> findings) {
        LimitStop stop = of(Limit.BYTES, excess.nanos(), history, traffic);
        Violation violation = Violation.of(Judge.TOO_MANY_BYTES, excess.describe());
        return resultWith(stop.verdict(excess.limitBytes(), violation), options, history, traffic, findings);
    }

    private static LimitStop of(Limit limit, long nanos, History history, Network.Stats traffic) {
        long operations = history.invocations().count();
        return new LimitStop(limit, nanos, operations, traffic.serverMessagesPerOp(operations));
    }

    private Verdict verdict(Number limitValue, Violation violation) {
        Map<Keyword, Object> stop = Keyword.map(TIME, nanos, OPERATIONS, operations, RATE, messagesPerOperation);
        Map<Keyword, Object> details = Keyword.map(limit.key, Keyword.map("limit", limitValue, STOPPED, stop));
        return new Verdict(limit.ending, details, List.of(violation));
    }

    private static RunResult resultWith(
            Verdict onLimit, TestOptions options, History history, Network.Stats traffic, List<Finding> findings) {
        Map<String, Verdict> verdicts = new LinkedHashMap<>();
        verdicts.put(Judge.STATS, countsWithoutViolations(history));
        verdicts.put("workload", new Verdict(Status.UNKNOWN, Map.of(), List.of()));
        verdicts.put("net", Verdict.of(traffic.toMapWithoutRates(), List.of()));
        verdicts.put(Judge.LIMITS, onLimit);

        Supplier<Map<String, Verdict>> noAdvice = Map::of;
        return new RunResult(options, history, traffic, findings, Optional.empty(), () -> verdicts, noAdvice);
    }

    /** Returns the counts of operations as a valid verdict, even if some type has not succeeded yet. */
    private static Verdict countsWithoutViolations(History history) {
        Verdict stats = new Stats(Set.of()).check(history);
        return Verdict.of(stats.details(), List.of());
    }

    /** Returns a note on what the stop has left unchecked. */
    public Finding uncheckedNote() {
        return Finding.of(limit == Limit.MESSAGES ? Code.STOPPED_AT_LIMIT : Code.STOPPED_AT_BYTE_LIMIT);
    }

    /** Returns a text such as {@code 62 server messages per operation until the run was stopped}. */
    public String describeRate() {
        return Figures.digits(messagesPerOperation) + " server messages per operation until the run was stopped";
    }
}
