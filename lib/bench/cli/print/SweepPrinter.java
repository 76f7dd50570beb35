package bench.cli.print;

import module java.base;
import bench.base.Context;
import bench.base.shell.Arguments;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import bench.check.Status;
import bench.finding.Code;
import bench.finding.Finding;
import bench.program.ShellWords;
import bench.report.RunReport;
import bench.report.StoredRun;
import bench.report.explain.Explanation;
import bench.report.explain.ExplanationFile;
import bench.report.explain.FindingText;
import bench.report.explain.StarvationNote;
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
        PrintStream out = context.out();
        if (isShard) {
            out.println(tally.toLine());
            return;
        }

        printTally(tally, tally.unseen(), stored);
        out.print(speed(result));
        stored.forEach((seed, folder) -> out.println("Results     " + context.shown(folder) + seedSuffix(tally, seed)));
        int failingRuns = tally.failures().size();
        if (failingRuns > stored.size()) {
            out.println("Note        of " + failingRuns + " failing runs, " + stored.size() + " are stored");
        }
        out.println("\n" + RunReport.closingLine(tally.worst().ending()));
    }

    /**
     * Prints a tally whose runs are not stored here, such as the sum of several shards.
     *
     * @param notRun how many of the requested seeds did not run
     */
    public void print(Tally tally, long notRun) {
        printTally(tally, notRun, Map.of());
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

    /** Returns the line that says how long the runs took, with its line break. */
    public static String speed(SeriesRunner.Result result) {
        return "Speed       %s in %.1f s, %.1f per second%n"
                .formatted(Nouns.count(result.ran(), "run"), result.seconds(), result.ran() / result.seconds());
    }

    /** Prints the counts, notes on the failures, and the command that repeats the first failure. */
    private void printTally(Tally tally, long notRun, Map<Long, Path> stored) {
        printCounts(tally, notRun);
        printFirstCause(tally, stored);
        for (Tally.Failure failure : tally.failures()) {
            if (stored.containsKey(failure.seed())) {
                warnIfReplayPassed(failure, stored.get(failure.seed()));
            }
        }
        printStarvation(tally, stored);
        for (Finding stricterCheck : tally.stricterChecks()) {
            context.out().println("Note        " + asOneLine(stricterCheck));
        }
        printCommand(tally);
    }

    private void printCounts(Tally tally, long notRun) {
        String line = "Seeds       " + tally.name(tally.seeds().range()) + ": " + tally.describe();
        if (notRun > 0) {
            String why = tally.failures().isEmpty() ? " (interrupted)" : " (--keep-going runs all)";
            line += ". Not run: " + notRun + why;
        }
        context.out().println(line);
    }

    /**
     * Prints the cause of the first run that broke or has no verdict; only such failures have a cause. If the run is
     * stored, this adds the last log lines of the node that broke it.
     */
    private void printFirstCause(Tally tally, Map<Long, Path> stored) {
        Optional<Tally.Failure> first = tally.failures().stream().filter(run -> !run.cause().isEmpty()).findFirst();
        if (first.isEmpty()) {
            return;
        }
        long seed = first.get().seed();
        context.out().println("Reason      " + Printable.brief(first.get().cause()) + seedSuffix(tally, seed));

        if (stored.containsKey(seed)) {
            for (Explanation error : readErrors(stored.get(seed))) {
                error.log().forEach(line -> context.out().println("    | " + Printable.brief(line)));
            }
        }
    }

    /** Prints a note if the stored files of a failure show a valid run. They come from a replay, which may differ. */
    private void warnIfReplayPassed(Tally.Failure failure, Path replayFolder) {
        boolean hasPassed = new StoredRun(replayFolder).ending().equals(Optional.of(Status.VALID));
        if (hasPassed) {
            Finding finding =
                    Finding.of(Code.VALID_REPLAY)
                            .with("cause", failure.reason())
                            .with("exception", failure.exception());
            context.out().println("Note        " + Printable.text(asOneLine(finding)));
        }
    }

    /** Prints the note of the first stored run that shows starvation: every request of one kind fell into a fault. */
    private void printStarvation(Tally tally, Map<Long, Path> stored) {
        for (long seed : new TreeSet<>(stored.keySet())) {
            for (Explanation error : readErrors(stored.get(seed))) {
                List<String> note = StarvationNote.linesIn(error);
                if (!note.isEmpty()) {
                    context.out().println("Note        " + error.title() + seedSuffix(tally, seed));
                    note.forEach(line -> context.out().println("            " + line));
                    return;
                }
            }
        }
    }

    /** Prints the command that repeats the first failure, if there is a failure. */
    public void printCommand(Tally tally) {
        if (!tally.failures().isEmpty()) {
            context.out().println("Repeat      " + repeatCommand(tally, tally.failures().getFirst()));
        }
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

        Arguments sweep = new Arguments(tally.command()).without("--sim-version"); // the seed's name has the version
        return ShellWords.join(sweep.startingWith("maelstrom").with(seedOptions).all());
    }

    private static String seedSuffix(Tally tally, long seed) {
        return " (seed " + tally.name(seed) + ")";
    }

    private static String asOneLine(Finding finding) {
        return String.join(" ", FindingText.of(finding).text());
    }

    /** Returns the errors of a stored run, or none if they cannot be read. */
    private static List<Explanation> readErrors(Path folder) {
        try {
            return ExplanationFile.read(folder).errors();
        } catch (IOException | IllegalArgumentException e) {
            return List.of(); // a full disk leaves half a file, and the verdict is known without it
        }
    }
}
