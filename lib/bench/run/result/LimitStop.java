package bench.run.result;

import module java.base;
import bench.base.text.Times;
import bench.check.Stats;
import bench.check.Status;
import bench.check.Verdict;
import bench.check.Violation;
import bench.finding.Finding;
import bench.history.History;
import bench.history.format.EdnMap;
import bench.history.format.Keyword;
import bench.net.Network;
import bench.run.TestOptions;

/**
 * Records that a run was stopped early, because it could no longer meet its limit on messages per operation.
 *
 * <p>Such a run is invalid for that limit alone. No checker sees its history, because the values and requests that
 * were in flight would look lost. Its {@code results.edn} has none of the usual metrics, so that no table or chart can
 * take a partial rate for a result. The stop is recorded under {@code :limits :msgs-per-op :stopped} instead.
 *
 * @param nanos when the run was stopped
 * @param operations how many operations the clients had begun by then
 * @param messagesPerOperation the server messages per operation up to then
 */
public record LimitStop(long nanos, long operations, double messagesPerOperation) {

    private static final String STOPPED = "stopped";
    private static final String TIME = "time";
    private static final String OPERATIONS = "operations";
    private static final String RATE = "msgs-per-op-so-far";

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
        EdnMap stop = limits.child(Judge.MSGS_PER_OP).child(STOPPED);
        Optional<Number> time = stop.get(TIME, Number.class);
        Optional<Number> operations = stop.get(OPERATIONS, Number.class);
        Optional<Number> rate = stop.get(RATE, Number.class);
        if (time.isEmpty() || operations.isEmpty() || rate.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                new LimitStop(time.get().longValue(), operations.get().longValue(), rate.get().doubleValue()));
    }

    /** Returns the result of a run that was stopped at this time, with this history and these messages so far. */
    public static RunResult resultOf(
            TestOptions options, long nanos, History history, Network.Stats traffic, List<Finding> findings) {
        long operations = history.invocations().count();
        LimitStop stop = new LimitStop(nanos, operations, traffic.serverMessagesPerOp(operations));

        Map<String, Verdict> verdicts = new LinkedHashMap<>();
        verdicts.put(Judge.STATS, countsWithoutViolations(history));
        verdicts.put("workload", new Verdict(Status.UNKNOWN, Map.of(), List.of()));
        verdicts.put("net", Verdict.of(traffic.toMapWithoutRates(), List.of()));
        verdicts.put(Judge.LIMITS, stop.verdictOnLimit(options.limits().maxMsgsPerOp()));

        Supplier<Map<String, Verdict>> noAdvice = Map::of;
        return new RunResult(options, history, traffic, findings, Optional.empty(), () -> verdicts, noAdvice);
    }

    /** Returns the counts of operations as a valid verdict, even if some type has not succeeded yet. */
    private static Verdict countsWithoutViolations(History history) {
        Verdict stats = new Stats(Set.of()).check(history);
        return Verdict.of(stats.details(), List.of());
    }

    private Verdict verdictOnLimit(double limit) {
        Map<Keyword, Object> stop = Keyword.map(TIME, nanos, OPERATIONS, operations, RATE, messagesPerOperation);
        Map<Keyword, Object> details = Keyword.map(Judge.MSGS_PER_OP, Keyword.map("limit", limit, STOPPED, stop));

        String sentence =
                "The run was stopped at %s, with %s server messages per operation so far; the limit is %s."
                        .formatted(
                                Times.seconds(nanos),
                                Figures.digits(messagesPerOperation, limit),
                                Figures.digits(limit, messagesPerOperation));
        List<String> proof = List.of(sentence, "The nodes had already sent more messages than the whole run may have.");
        Violation violation = new Violation(Judge.LIMITS, List.of(Judge.MSGS_PER_OP), List.of(), _ -> proof);
        return Verdict.of(details, List.of(violation));
    }

    /** Returns a text such as {@code 62 server messages per operation until the run was stopped}. */
    public String describeRate() {
        return Figures.digits(messagesPerOperation) + " server messages per operation until the run was stopped";
    }
}
