package bench.story;

import module java.base;
import bench.check.Ending;
import bench.record.Fields;
import bench.run.Figures;
import bench.run.Judge;
import bench.run.Store.StoredCommand;

/**
 * A run that has ended. The judge makes it once: console, report, tables and files take from it what they show. Later
 * commands read it back from the folder, see {@link StoredRun}.
 *
 * @param command what was run; empty if that is not known
 * @param results the entries of its {@code results.edn}; none if the test broke
 * @param stories what went wrong
 */
public record FinishedRun(String workload, Optional<StoredCommand> command, Fields results, List<Story> stories) {

    /** The field of {@code results.edn} that says what a valid run leaves open. */
    public static final String WARNING = "warning";

    private static final double MILLIS_PER_SECOND = 1000;

    /** A figure as the report shows it. */
    public record Fact(String name, String value) {
    }

    public FinishedRun(String workload, Fields results, List<Story> stories) {
        this(workload, Optional.empty(), results, stories);
    }

    FinishedRun of(Optional<StoredCommand> known) {
        return new FinishedRun(workload, known, results, stories);
    }

    public Ending ending() {
        return results.isEmpty() ? Ending.BROKEN : Ending.of(results);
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
        return Ending.of(results.child("workload")) == Ending.VALID;
    }

    /** Whether all is right, but a limit is exceeded. Advice is no verdict. */
    public boolean onlyLimits() {
        return results.names().stream().filter(checker -> Ending.of(results.child(checker)) == Ending.INVALID).toList()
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
                    Figures.digits(figures.msgsPerOp()) + " between servers for each operation"));
        }
        if (figures.medianMillis() != null && figures.maxMillis() != null) {
            facts.add(new Fact("reads could be stale for", "median " + span(figures.medianMillis()) + ", at most "
                    + span(figures.maxMillis())));
        }
        Fields limits = results.child(Judge.LIMITS);
        for (String name : limits.names()) {
            Fields limit = limits.child(name);
            if (!limit.isEmpty()) {
                facts.add(new Fact("limit of " + name, Figures.digits(limit, "limit") + ", reached "
                        + Figures.digits(limit, "reached")));
            }
        }
        return facts;
    }

    private static String span(double millis) {
        return millis < MILLIS_PER_SECOND ? Figures.digits(millis) + " ms"
                : Figures.digits(millis / MILLIS_PER_SECOND) + " s";
    }
}
