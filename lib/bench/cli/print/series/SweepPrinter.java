package bench.cli.print.series;

import module java.base;
import bench.base.Context;
import bench.base.shell.Arguments;
import bench.base.text.Nouns;
import bench.cli.print.Page;
import bench.program.ShellWords;
import bench.report.RunReport;
import bench.scenario.SeedText;
import bench.search.seeds.SeriesRunner;
import bench.search.seeds.Tally;

/**
 * Prints the result of a sweep, which is the same test on a range of seeds, as {@code --seeds} asks for. A {@link
 * Tally} has that result: how many seeds ran, and which of them failed.
 *
 * @param isShard whether this machine runs only a part of the seeds. The result is then one line of JSON, which {@code
 *                maelstrom seeds} merges with the lines of the other machines
 */
public record SweepPrinter(Context context, boolean isShard) {

    /**
     * Prints the result of a sweep that this command has run to its end.
     *
     * @param stored the folders of the first failing runs, by seed
     */
    public void print(Tally tally, SeriesRunner.Result result, Map<Long, Path> stored) {
        if (isShard) {
            context.out().println(tally.toLine());
            return;
        }

        Page.Builder page = Page.builder().add(describe(tally, tally.unseen(), stored));
        page.add(speed(result.ran(), result.seconds()));
        stored.forEach(
                (seed, run) -> page.verbatim("Results", context.shown(run) + SweepNotes.seedSuffix(tally, seed)));
        int failingRuns = tally.failures().size();
        if (failingRuns > stored.size()) {
            page.note("of " + failingRuns + " failing runs, " + stored.size() + " are stored");
        }
        page.gap().line(RunReport.closingLine(tally.worst().ending())).print(context.out());
    }

    /**
     * Prints a tally whose runs are not stored here, such as the sum of several shards.
     *
     * @param notRun how many of the requested seeds did not run
     */
    public void print(Tally tally, long notRun) {
        describe(tally, notRun, Map.of()).print(context.out());
    }

    /** Prints what a sweep had found when a signal ended it. */
    public void printInterrupted(Tally tally) {
        if (isShard) {
            context.out().println(tally.toLine());
            return;
        }
        print(tally, 0); // the next line says how many seeds did not run
        String requested = Nouns.count(tally.seeds().count(), "seed");
        context.out().println("\nInterrupted after " + tally.ran() + " of " + requested + ".");
    }

    /** Returns the line that says how long some runs took. */
    public static Page speed(long runs, double seconds) {
        String text = "%s in %.1f s, %.1f per second".formatted(Nouns.count(runs, "run"), seconds, runs / seconds);
        return Page.builder().fact("Speed", text).build();
    }

    /** Returns the counts, notes on the failures, and the command that repeats the first failure. */
    private Page describe(Tally tally, long notRun, Map<Long, Path> stored) {
        String counts = tally.name(tally.seeds().range()) + ": " + tally.describe();
        if (notRun > 0) {
            String why = tally.failures().isEmpty() ? " (interrupted)" : " (--keep-going runs all)";
            counts += ". Not run: " + notRun + why;
        }
        Page notes = new SweepNotes(tally, stored).page();
        return Page.builder().fact("Seeds", counts).add(notes).add(repeatLine(tally)).build();
    }

    /** Returns the line with the command that repeats the first failure, if there is a failure. */
    public static Page repeatLine(Tally tally) {
        if (tally.failures().isEmpty()) {
            return Page.EMPTY;
        }
        return Page.builder().verbatim("Repeat", repeatCommand(tally, tally.failures().getFirst())).build();
    }

    /** Returns the failure's own command if it has one, and otherwise the sweep's command with the failure's seed. */
    private static String repeatCommand(Tally tally, Tally.Failure failure) {
        if (failure.test() != null) {
            return SeedText.shorten(failure.test());
        }

        // With a scenario, only a seed of --seeds chooses the message that is lost or late. So the command gets a range
        // with this one seed, and not --seed.
        long seed = failure.seed();
        boolean isScenario = tally.command().stream().anyMatch(argument -> argument.startsWith("--scenario"));
        List<String> seedOptions =
                isScenario
                        ? List.of("--seeds", tally.name(seed + ".." + seed))
                        : List.of("--engine", "sim", "--seed", tally.name(seed));

        Arguments sweep = new Arguments(tally.command()).without("--sim-version"); // the seed's name has the label
        return ShellWords.join(sweep.startingWith("maelstrom").with(seedOptions).all());
    }
}
