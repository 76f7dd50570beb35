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
 * Prints the result of {@code --seeds}.
 *
 * @param isShard whether other machines run the other seeds: then the result is one line of JSON, to be added up
 */
public record SweepPrinter(Context context, boolean isShard) {

    /** @param stored the folders of the first failing runs, by seed */
    public void print(Tally tally, SeriesRunner.Result result, Map<Long, Path> stored) {
        PrintStream out = context.out();
        if (isShard) {
            out.println(tally.toLine());
            return;
        }
        print(tally, tally.unseen(), stored);
        out.print(speed(result));
        stored.forEach((seed, folder) ->
                out.println("Results     " + context.shown(folder) + " (seed " + tally.name(seed) + ")"));
        if (tally.failures().size() > stored.size()) {
            out.println(
                    "Note        of " + tally.failures().size() + " failing runs, " + stored.size() + " are stored");
        }
        out.println("\n" + RunReport.closingLine(tally.worst().ending()));
    }

    /** The line that says how long the runs took. */
    public static String speed(SeriesRunner.Result result) {
        return "Speed       %s in %.1f s, %.1f per second%n"
                .formatted(Nouns.count(result.ran(), "run"), result.seconds(), result.ran() / result.seconds());
    }

    public void printInterrupted(Tally tally) {
        if (isShard) {
            context.out().println(tally.toLine());
        } else {
            print(tally, 0);
            context.out()
                    .println(
                            "\nInterrupted after "
                                    + tally.ran()
                                    + " of "
                                    + Nouns.count(tally.seeds().count(), "seed")
                                    + ".");
        }
    }

    /** The counts, how many seeds did not run after a failure, why the first one broke, and how to repeat it. */
    public void print(Tally tally, long unseen) {
        print(tally, unseen, Map.of());
    }

    private void print(Tally tally, long unseen, Map<Long, Path> stored) {
        PrintStream out = context.out();
        String why = tally.failures().isEmpty() ? " (interrupted)" : " (--keep-going runs all)";
        out.println(
                "Seeds       "
                        + tally.name(tally.seeds().range())
                        + ": "
                        + tally.describe()
                        + (unseen > 0 ? ". Not run: " + unseen + why : ""));
        tally.failures().stream()
                .filter(failure -> !failure.cause().isEmpty())
                .findFirst()
                .ifPresent(failure -> {
                    out.println(
                            "Reason      "
                                    + Printable.brief(failure.cause())
                                    + " (seed "
                                    + tally.name(failure.seed())
                                    + ")");
                    Stream.ofNullable(stored.get(failure.seed()))
                            .flatMap(SweepPrinter::lastWords)
                            .forEach(line -> out.println("    | " + Printable.brief(line)));
                });
        tally.failures().stream()
                .filter(failure -> stored.containsKey(failure.seed()))
                .forEach(failure -> printIfNotRepeated(out, failure, stored.get(failure.seed())));
        printStarvation(tally, stored);
        tally.stricterChecks()
                .forEach(note -> out.println("Note        " + String.join(" ", FindingText.of(note).text())));
        printCommand(tally);
    }

    /** The stored files of a failure are those of a replay. Says so if that replay does not show it. */
    private static void printIfNotRepeated(PrintStream out, Tally.Failure failure, Path replay) {
        if (new StoredRun(replay).ending().equals(Optional.of(Status.VALID))) {
            Finding finding =
                    Finding.of(Code.VALID_REPLAY)
                            .with("cause", failure.reason())
                            .with("exception", failure.exception());
            out.println("Note        " + Printable.text(String.join(" ", FindingText.of(finding).text())));
        }
    }

    /** Prints the note of the first stored run in which every request of one kind fell into a fault. */
    private void printStarvation(Tally tally, Map<Long, Path> stored) {
        for (long seed : new TreeSet<>(stored.keySet())) {
            for (Explanation error : errorsIn(stored.get(seed))) {
                List<String> note = StarvationNote.linesIn(error);
                if (!note.isEmpty()) {
                    context.out().println("Note        " + error.title() + " (seed " + tally.name(seed) + ")");
                    note.forEach(line -> context.out().println("            " + line));
                    return;
                }
            }
        }
    }

    /** Prints the command that repeats the first failure. */
    public void printCommand(Tally tally) {
        tally.failures().stream()
                .findFirst()
                .ifPresent(first ->
                        context.out()
                                .println(
                                        "Repeat      "
                                                + (first.test() != null
                                                        ? SeedText.shorten(first.test())
                                                        : command(tally, first.seed()))));
    }

    private static String command(Tally tally, long seed) {
        boolean isScenario = tally.command().stream().anyMatch(word -> word.startsWith("--scenario"));
        return ShellWords.join(
                new Arguments(tally.command())
                        .without("--sim-version")
                        .startingWith("maelstrom")
                        .with(
                                isScenario
                                        ? List.of("--seeds", tally.name(seed + ".." + seed))
                                        : List.of("--engine", "sim", "--seed", tally.name(seed)))
                        .all());
    }

    /** What the node that broke a stored run has logged at its end. */
    private static Stream<String> lastWords(Path folder) {
        return errorsIn(folder).stream().flatMap(error -> error.log().stream());
    }

    private static List<Explanation> errorsIn(Path folder) {
        try {
            return ExplanationFile.read(folder).errors();
        } catch (IOException | IllegalArgumentException e) {
            return List.of(); // a full disk leaves half a file, and the verdict is known
        }
    }
}
