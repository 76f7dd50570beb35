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
    public record Fact(String name, String value) {}

    public Status ending() {
        return results.isEmpty() ? Status.BROKEN : Status.of(results);
    }

    /** Present if the run was ended early, because it could no longer meet its limit on messages. */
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
        List<Fact> facts = new ArrayList<>();
        if (limitStop().isPresent()) {
            facts.add(new Fact("operations", limitStop().get().operations() + " begun before the run was stopped"));
        } else if (!results.child("stats").isEmpty()) {
            facts.add(new Fact("operations", Figures.OperationCounts.of(results.child("stats")).describe()));
        }
        results.get(RunReport.WARNING, String.class).ifPresent(warning -> facts.add(new Fact("warning", warning)));
        Figures figures = Figures.of(results);
        if (hasRates() && figures.msgsPerOp() != null) {
            facts.add(new Fact("messages", Figures.digits(figures.msgsPerOp()) + " server messages per operation"));
        }
        if (hasRates() && figures.medianMillis() != null && figures.maxMillis() != null) {
            facts.add(
                    new Fact(
                            "reads could be stale for",
                            "median " + span(figures.medianMillis()) + ", at most " + span(figures.maxMillis())));
        }
        EdnMap limits = results.child(Judge.LIMITS);
        for (String name : limits.names()) {
            EdnMap limit = limits.child(name);
            if (!limit.isEmpty()) {
                String reached = limitStop().map(LimitStop::describeRate).orElse(Figures.digits(limit, "reached"));
                facts.add(new Fact("limit of " + name, Figures.digits(limit, "limit") + ", reached " + reached));
            }
        }
        findings.otherNotes().forEach(note -> facts.add(new Fact("note", note.title())));
        return facts;
    }

    private static String span(double millis) {
        return millis < MILLIS_PER_SECOND
                ? Figures.digits(millis) + " ms"
                : Figures.digits(millis / MILLIS_PER_SECOND) + " s";
    }
}
