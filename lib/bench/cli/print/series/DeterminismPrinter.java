package bench.cli.print.series;

import module java.base;
import bench.base.Context;
import bench.cli.print.Page;
import bench.cli.print.RunSection;
import bench.run.TestOptions;
import bench.run.result.Reason;
import bench.run.result.RunResult;
import bench.scenario.SeedText;
import bench.search.seeds.DeterminismCheck;

/**
 * Prints the result of {@code --check-determinism}, which runs the same seed in two JVMs: whether the events of the two
 * runs agree, how the nodes ran, and the verdict.
 */
public record DeterminismPrinter(Context context, TestOptions options) {

    /** The usual reasons why two runs of a seed differ. */
    private static final String USUAL_CAUSES =
            "Does the script iterate over a Set.of, a Map.of, or a HashMap of objects without hashCode? Their "
                    + "order differs from JVM to JVM.\nDoes a program in another language read a file that changes?";

    /** Prints that the runs agree, or else the first event in which they differ. */
    public void printComparison(DeterminismCheck check) {
        PrintStream out = context.out();
        String twoRuns = "two runs of seed " + SeedText.of(options.seed());
        if (check.firstDifference().isEmpty()) {
            int events = check.first().events().size();
            out.println("Deterministic: " + twoRuns + " agree in all " + events + " events.");
            return;
        }

        int index = check.firstDifference().getAsInt();
        String headline = "Not deterministic: " + twoRuns + " diverge at event " + index + ":";
        String firstEvent = "  " + eventAt(check.first(), index);
        String secondEvent = "  " + eventAt(check.second(), index);
        out.println(String.join("\n", headline, firstEvent, secondEvent, USUAL_CAUSES));
    }

    private static String eventAt(DeterminismCheck.Run run, int index) {
        return index < run.events().size() ? run.events().get(index) : "(the end)";
    }

    public void printEngine(boolean isInProcess) {
        context.out().println("Engine: sim (" + (isInProcess ? "in-process" : "processes") + ", virtual time)");
    }

    /**
     * Prints the worse verdict of the two runs. If the quiet run (no faults, one request at a time) has failed, its
     * verdict comes first instead, as it does at a level.
     */
    public void printVerdict(DeterminismCheck check, Optional<RunResult> failingQuietRun) {
        Reason first = check.first().verdict().essential();
        Reason second = check.second().verdict().essential();
        Reason worse = Reason.worst(Stream.of(first, second));
        boolean agree = first.equals(second);
        String bothRuns = "both runs of seed " + SeedText.of(options.seed());
        String eachVerdict = "the first run is " + first + "; the second is " + second;

        Page.Builder page = Page.builder();
        if (failingQuietRun.isPresent()) {
            String seededRuns = agree ? bothRuns + " are " + first : eachVerdict;
            page.add(RunSection.verdict(failingQuietRun.get(), List.of("the quiet run", seededRuns)));
        } else {
            String seededRuns = agree ? bothRuns : eachVerdict;
            page.add(RunSection.verdict(worse, List.of(seededRuns)));
        }

        if (failingQuietRun.isPresent() || !worse.isValid()) {
            page.note(
                    "the exit status says only whether the runs agree. For an explanation of the verdict, "
                            + "run that seed without --check-determinism");
        }
        page.print(context.out());
    }
}
