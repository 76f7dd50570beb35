package bench.report.html;

import module java.base;
import bench.base.shell.Arguments;
import bench.check.Status;
import bench.history.format.EdnMap;
import bench.report.RunReport;
import bench.report.explain.Explanations;
import bench.run.result.Figures;
import bench.run.result.Judge;
import bench.run.result.LimitStop;
import bench.run.storage.Store.StoredCommand;

/**
 * What the top of a run's web page says: the verdict, the metrics and the explanations. None of it needs the journal.
 *
 * @param command what was run; empty if that is not known
 * @param results the entries of the run's {@code results.edn}; none if it broke
 */
public record Headline(String workload, Optional<StoredCommand> command, EdnMap results, Explanations findings) {

    private static final double MILLIS_PER_SECOND = 1000;

    /** A metric in the head of the page. */
    public record Fact(String name, String value, boolean missesLimit) {

        public Fact(String name, String value) {
            this(name, value, /* missesLimit= */ false);
        }
    }

    public Status ending() {
        return results.isEmpty() ? Status.BROKEN : Status.of(results);
    }

    /** Present if the run was ended early, at its limit on messages or on bytes. */
    Optional<LimitStop> limitStop() {
        return LimitStop.inResults(results);
    }

    /**
     * Whether rates and latencies describe the node. A scenario, such as a shrunk run, has too few operations for that,
     * and a stopped run has only its beginning.
     */
    boolean hasRates() {
        boolean isScenario = command.isPresent() && new Arguments(command.get().command()).hasScenario();
        return !isScenario && limitStop().isEmpty();
    }

    /** Returns the metrics, in reading order. */
    public List<Fact> facts() {
        return facts(/* finalOperations= */ 0);
    }

    /** @param finalOperations how many operations belong to the final phase. In a shrunk run, they may be most */
    List<Fact> facts(long finalOperations) {
        List<Fact> facts = new ArrayList<>();
        if (limitStop().isPresent()) {
            facts.add(new Fact("operations", limitStop().get().operations() + " begun before the run was stopped"));
        } else if (!results.child("stats").isEmpty()) {
            String outcomes = Figures.OperationCounts.of(results.child("stats")).describe();
            boolean namesFinal = !hasRates() && finalOperations > 1;
            facts.add(
                    new Fact(
                            "operations",
                            outcomes + (namesFinal ? ", %d of them final requests".formatted(finalOperations) : "")));
        }
        results.get(RunReport.WARNING, String.class).ifPresent(warning -> facts.add(new Fact("warning", warning)));
        if (hasRates()) {
            facts.addAll(ratesWithoutLimits());
        }
        limit(Judge.MSGS_PER_OP, "server messages per operation", "").ifPresent(facts::add);
        limit(Judge.MEDIAN, "median stable latency", " ms").ifPresent(facts::add);
        limit(Judge.MAX_LATENCY, "largest stable latency", " ms").ifPresent(facts::add);
        findings.otherNotes().forEach(note -> facts.add(new Fact("note", note.title())));
        return facts;
    }

    /** Returns the messages and the latencies, unless they are shown beside their limits. */
    private List<Fact> ratesWithoutLimits() {
        List<Fact> facts = new ArrayList<>();
        List<String> limited = results.child(Judge.LIMITS).names();
        Figures figures = Figures.of(results);
        if (figures.msgsPerOp() != null && !limited.contains(Judge.MSGS_PER_OP)) {
            facts.add(new Fact("messages", Figures.digits(figures.msgsPerOp()) + " server messages per operation"));
        }
        boolean hasLatencies = figures.medianMillis() != null && figures.maxMillis() != null;
        if (hasLatencies && !limited.containsAll(List.of(Judge.MEDIAN, Judge.MAX_LATENCY))) {
            String latencies = "median " + span(figures.medianMillis()) + ", at most " + span(figures.maxMillis());
            facts.add(new Fact("reads could be stale for", latencies));
        }
        return facts;
    }

    /**
     * Returns a metric beside its limit, if the run has that limit. A run without rates shows only a missed one.
     *
     * @param key  the limit's name in {@code results.edn}
     * @param unit what follows each number
     */
    private Optional<Fact> limit(String key, String name, String unit) {
        EdnMap entry = results.child(Judge.LIMITS).child(key);
        Optional<Double> limit = entry.get("limit", Number.class).map(Number::doubleValue);
        if (limit.isEmpty()) {
            return Optional.empty();
        }
        Double reached = entry.get("reached", Number.class).map(Number::doubleValue).orElse(null);
        boolean isMissed = Judge.misses(limit.get(), reached);
        if (!hasRates() && !isMissed) {
            return Optional.empty();
        }

        String value = reached == null ? "unknown" : Figures.digits(reached) + unit;
        if (limitStop().isPresent()) {
            value = Figures.digits(limitStop().get().messagesPerOperation()) + " until the run was stopped";
        }
        String relation = isMissed ? ", misses the limit of " : ", limit ";
        return Optional.of(new Fact(name, value + relation + Figures.digits(limit.get()) + unit, isMissed));
    }

    private static String span(double millis) {
        return millis < MILLIS_PER_SECOND
                ? Figures.digits(millis) + " ms"
                : Figures.digits(millis / MILLIS_PER_SECOND) + " s";
    }
}
