package bench.report;

import module java.base;
import bench.check.Status;
import bench.history.format.EdnMap;
import bench.report.explain.Story;
import bench.report.finding.Finding;
import bench.report.finding.Findings;
import bench.run.result.Figures;
import bench.run.result.Judge;
import bench.run.storage.Store.StoredCommand;

/**
 * A run that has ended. The judge makes it once: console, report, tables and files take from it what they show. Later
 * commands read it back from the folder, see {@link StoredRun}.
 *
 * @param command what was run; empty if that is not known
 * @param results the entries of its {@code results.edn}; none if the test broke
 */
public record FinishedRun(String workload, Optional<StoredCommand> command, EdnMap results, Findings findings) {

    /** The field of {@code results.edn} that says what a valid run leaves open. */
    public static final String WARNING = "warning";

    private static final double MILLIS_PER_SECOND = 1000;

    /** A figure as the report shows it. */
    public record Fact(String name, String value) {
    }

    public FinishedRun(String workload, EdnMap results, Findings findings) {
        this(workload, Optional.empty(), results, findings);
    }

    FinishedRun of(Optional<StoredCommand> known) {
        return new FinishedRun(workload, known, results, findings);
    }

    /** The explanations of what went wrong. */
    public List<Story> stories() {
        return findings.explanations();
    }

    public Status ending() {
        return results.isEmpty() ? Status.BROKEN : Status.of(results);
    }

    /** What a valid run leaves open, in a few words; mostly empty. */
    public String warning() {
        return results.get(WARNING, String.class).orElse("");
    }

    public Figures figures() {
        return Figures.of(results);
    }

    /** Whether the clients got right answers. */
    boolean isRight() {
        return Status.of(results.child("workload")) == Status.VALID;
    }

    /** Whether all is right, but a limit is exceeded. Advice is no verdict. */
    public boolean onlyLimits() {
        return results.names().stream().filter(checker -> Status.of(results.child(checker)) == Status.INVALID).toList()
                .equals(List.of(Judge.LIMITS));
    }

    /** The figures, in reading order. */
    public List<Fact> facts() {
        List<Fact> facts = new ArrayList<>();
        if (!results.child("stats").isEmpty()) {
            facts.add(new Fact("operations", Figures.OperationCounts.of(results.child("stats")).describe()));
        }
        if (!warning().isEmpty()) {
            facts.add(new Fact(WARNING, warning()));
        }
        Figures figures = figures();
        if (figures.msgsPerOp() != null) {
            facts.add(new Fact("messages",
                    Figures.digits(figures.msgsPerOp()) + " server messages per operation"));
        }
        if (figures.medianMillis() != null && figures.maxMillis() != null) {
            facts.add(new Fact("reads could be stale for", "median " + span(figures.medianMillis()) + ", at most "
                    + span(figures.maxMillis())));
        }
        EdnMap limits = results.child(Judge.LIMITS);
        for (String name : limits.names()) {
            EdnMap limit = limits.child(name);
            if (!limit.isEmpty()) {
                facts.add(new Fact("limit of " + name, Figures.digits(limit, "limit") + ", reached "
                        + Figures.digits(limit, "reached")));
            }
        }
        findings.with(Finding.Severity.NOTE).forEach(note -> facts.add(new Fact("note", note.evidence().title())));
        return facts;
    }

    private static String span(double millis) {
        return millis < MILLIS_PER_SECOND ? Figures.digits(millis) + " ms"
                : Figures.digits(millis / MILLIS_PER_SECOND) + " s";
    }
}
