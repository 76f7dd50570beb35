package bench.cli.print;

import module java.base;
import bench.base.Context;
import bench.run.TestOptions;
import bench.run.result.Reason;
import bench.run.result.RunResult;
import bench.scenario.SeedText;
import bench.search.seeds.DeterminismCheck;

/** Prints the result of {@code --check-determinism}: whether the two runs agree, how they ran, and their verdict. */
public record DeterminismPrinter(Context context, TestOptions test) {

    public void printComparison(DeterminismCheck check) {
        PrintStream out = context.out();
        String seed = SeedText.of(test);
        if (check.firstDifference().isEmpty()) {
            out.println(
                    "Deterministic: two runs of seed "
                            + seed
                            + " agree in all "
                            + check.first().events().size()
                            + " events.");
            return;
        }
        int index = check.firstDifference().getAsInt();
        out.println(
                "Not deterministic: two runs of seed "
                        + seed
                        + " diverge at event "
                        + index
                        + ":\n  "
                        + event(check.first(), index)
                        + "\n  "
                        + event(check.second(), index)
                        + "\nDoes the script iterate over a Set.of, a Map.of, or a HashMap of objects without hashCode? Their "
                        + "order differs from JVM to JVM.\nDoes a program in another language read a file that changes?");
    }

    private static String event(DeterminismCheck.Run run, int index) {
        return index < run.events().size() ? run.events().get(index) : "(the end)";
    }

    public void printEngine(boolean isInProcess) {
        context.out().println("Engine: sim (" + (isInProcess ? "in-process" : "processes") + ", virtual time)");
    }

    /** A failing quiet run leads, as it does at a level. Otherwise the worse of the two runs does. */
    public void printVerdict(DeterminismCheck check, Optional<RunResult> failingQuietRun) {
        Summary summary = new Summary(context);
        Reason first = check.first().verdict().essential();
        Reason second = check.second().verdict().essential();
        Reason worse = Reason.worst(Stream.of(first, second));
        String runs = "both runs of seed " + SeedText.of(test);
        String outcome =
                first.equals(second)
                        ? runs + " are " + first
                        : "the first run is " + first + "; the second is " + second;
        if (failingQuietRun.isPresent()) {
            context.out().println(summary.verdict(failingQuietRun.get()) + " (the quiet run; " + outcome + ")");
        } else {
            context.out().println(summary.verdict(worse) + " (" + (first.equals(second) ? runs : outcome) + ")");
        }
        if (failingQuietRun.isPresent() || !worse.isValid()) {
            summary.note(
                    "the exit status says only whether the runs agree. For an explanation of the verdict, "
                            + "run that seed without --check-determinism");
        }
    }
}
