package bench.cli.print.series;

import module java.base;
import bench.base.Context;
import bench.base.shell.Arguments;
import bench.base.term.TerminalStream;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import bench.check.Anomaly;
import bench.check.Stats;
import bench.check.Status;
import bench.cli.print.Page;
import bench.cli.print.SoakTable;
import bench.course.LevelSoak;
import bench.finding.Code;
import bench.finding.Finding;
import bench.program.ShellWords;
import bench.report.RunReport;
import bench.report.StoredRun;
import bench.report.explain.Explanation;
import bench.report.explain.ExplanationFile;
import bench.report.explain.FindingText;
import bench.run.result.Reason;
import bench.run.result.StricterCheck;
import bench.scenario.SeedText;
import bench.search.seeds.Ledger;
import bench.search.seeds.Series;
import bench.search.seeds.SeriesRunner;
import bench.search.seeds.Tally;
import bench.search.seeds.TallyLine;
import bench.verify.plan.SeriesPlanner;

/**
 * Prints the result of {@code --seeds}, of a soak, or of their merged shards. A sweep is summed up in a sentence with
 * notes, and a soak in a {@link SoakTable}.
 *
 * @param isShard whether this machine makes only a part of the runs. It then prints only lines of JSON, which {@code
 *                maelstrom seeds} merges with the lines of the other machines
 */
public record SeriesPrinter(Context context, boolean isShard) {

    private static final int MAX_NAMED_SEEDS = 10;

    /** The columns by which the continuation lines of a warning are indented. */
    private static final int WRAP_INDENT = 2;

    /**
     * Prints how much {@code --invariants raft} can check of these nodes, if the test has that option.
     *
     * @return false if it can check nothing, so that no run would have a verdict
     */
    public static boolean printCoverage(SeriesPlanner planner, TerminalStream out) {
        SeriesPlanner.Coverage coverage = planner.measureRaftCoverage();
        Page.builder().notices(coverage.notes()).print(out);
        coverage.complaint().ifPresent(why -> out.println(out.doubtful(out.fitted("? " + why, WRAP_INDENT))));
        return coverage.complaint().isEmpty();
    }

    /**
     * Prints the result of a sweep that this command has run to its end.
     *
     * @param stored the folders of the first failing runs, by seed
     * @param reach  the findings on what a workload file has reached or missed
     */
    public void printSweep(Tally tally, SeriesRunner.Result result, Map<Long, Path> stored, List<Finding> reach) {
        if (isShard) {
            context.out().println(TallyLine.write(tally));
            return;
        }

        Page.Builder page = describeSweep(tally, tally.unseen(), stored);
        page.reach(reach.stream().map(FindingText::of).toList());
        page.add(speed(result.ran(), result.seconds()));
        stored.forEach((seed, run) -> page.verbatim("Results", context.shown(run) + seedSuffix(tally, seed)));
        int failingRuns = tally.failures().size();
        if (failingRuns > stored.size()) {
            page.note("of " + failingRuns + " failing runs, " + stored.size() + " are stored");
        }
        page.gap().line(RunReport.closingLine(verdictOf(tally, reach))).print(context.out());
    }

    /** Returns the verdict of a sweep. It has none if all its runs are valid, but have checked next to nothing. */
    public static Status verdictOf(Tally tally, List<Finding> reach) {
        boolean lacksEvidence = reach.stream().anyMatch(finding -> finding.severity() == Finding.Severity.ERROR);
        return lacksEvidence ? Status.UNKNOWN : tally.worst().ending();
    }

    /** Prints what a sweep had found when a signal ended it. */
    public void printInterruptedSweep(Tally tally) {
        if (isShard) {
            context.out().println(TallyLine.write(tally));
            return;
        }
        describeSweep(tally, 0, Map.of()).print(context.out()); // the next line says how many seeds did not run
        printInterruption(tally.ran(), Nouns.count(tally.seeds().count(), "seed"));
    }

    /**
     * Prints the table of a soak that has ended or was interrupted. A shard has printed its pieces instead.
     *
     * @param planned how many runs this command was to make
     */
    public void printSoak(Ledger ledger, Map<List<String>, Series> known, SeriesRunner.Result result, long planned) {
        if (isShard) {
            return;
        }
        soakTable(context, ledger, known).print(context.out());
        Page.builder().gap().add(speed(result.ran(), result.seconds())).print(context.out());
        if (result.ran() < planned) {
            printInterruption(result.ran(), Nouns.count(planned, "run"));
        }
    }

    /** Prints the sum of the lines of one sweep or of some soaks, and what is missing from them. */
    public static void printMerged(Context context, Ledger ledger) {
        Tally first = ledger.totals().getFirst();
        if (!first.isOfSweep()) {
            SoakTable table = soakTable(context, ledger, Map.of());
            table.print(context.out());
            table.printMissing(context.out());
            return;
        }

        Page.Builder page = describeSweep(first, ledger.pieces().stream().mapToLong(Tally::unseen).sum(), Map.of());
        List<String> missing = ledger.missingShards().stream().map(String::valueOf).toList();
        if (!missing.isEmpty()) {
            String numbers = (missing.size() == 1 ? "part " : "parts ") + String.join(", ", missing);
            page.fact("Missing", numbers + " of " + ledger.pieces().getFirst().seeds().shards());
        }
        page.print(context.out());
    }

    private static SoakTable soakTable(Context context, Ledger ledger, Map<List<String>, Series> known) {
        return new SoakTable(
                command -> Optional.ofNullable(known.get(command)).or(() -> LevelSoak.storedSeries(context, command)),
                ledger.totals());
    }

    private void printInterruption(long ran, String planned) {
        context.out().println("\nInterrupted after " + ran + " of " + planned + ".");
    }

    /** Returns the line that says how long some runs took. */
    static Page speed(long runs, double seconds) {
        String text = "%s in %.1f s, %.1f per second".formatted(Nouns.count(runs, "run"), seconds, runs / seconds);
        return Page.builder().fact("Speed", text).build();
    }

    // ---- the summary of a sweep ----

    /** Returns the counts, notes on the failures, and the command that repeats the first failure. */
    private static Page.Builder describeSweep(Tally tally, long notRun, Map<Long, Path> stored) {
        String counts = labelled(tally, tally.seeds().range()) + ": " + describeCounts(tally);
        if (notRun > 0) {
            String why = tally.failures().isEmpty() ? " (interrupted)" : " (--keep-going runs all)";
            counts += ". Not run: " + notRun + why;
        }
        Page.Builder page = Page.builder().fact("Seeds", counts);
        addFirstCause(page, tally, stored);
        addValidReplays(page, tally, stored);
        addStarvation(page, tally, stored);
        for (Finding check : StricterCheck.notes(tally.failures().stream().map(Tally.Failure::reason).toList())) {
            page.note(asOneLine(check));
        }
        return page.add(repeatLine(tally));
    }

    /** Returns a text such as {@code 997 valid, 3 invalid (a value lost: seeds 17v8, 203v8 and 655v8)}. */
    public static String describeCounts(Tally tally) {
        List<String> parts = new ArrayList<>();
        parts.add(tally.ran() - tally.failures().size() + " valid");
        if (!tally.warnings().isEmpty()) {
            parts.add(tally.warnings().size() + " of them with a warning " + listSeeds(tally, tally.warnings()));
        }

        Map<Status, Map<Long, String>> byEnding = new LinkedHashMap<>();
        for (Tally.Failure failure : tally.failures()) {
            Reason reason = failure.reason();
            byEnding.computeIfAbsent(reason.ending(), _ -> new TreeMap<>()).put(failure.seed(), noun(reason));
        }
        byEnding.forEach((ending, runs) -> parts.add(runs.size() + " " + ending + " " + listSeeds(tally, runs)));
        return String.join(", ", parts);
    }

    /** Groups seeds by what happened in their runs, as in {@code (a value lost: seeds 3v8 and 4v8; G1c: seed 9v8)}. */
    private static String listSeeds(Tally tally, Map<Long, String> eventsBySeed) {
        Map<String, List<String>> seedsByEvent = new LinkedHashMap<>();
        eventsBySeed.forEach((seed, event) ->
                seedsByEvent.computeIfAbsent(event, _ -> new ArrayList<>()).add(labelled(tally, seed)));
        StringJoiner text = new StringJoiner("; ", "(", ")");
        seedsByEvent.forEach((event, seeds) ->
                text.add(event + (seeds.size() > 1 ? ": seeds " : ": seed ") + Nouns.list(seeds, MAX_NAMED_SEEDS)));
        return text.toString();
    }

    /** Returns a text such as {@code a value lost}. */
    private static String noun(Reason reason) {
        if (reason.anomalies().isEmpty()) {
            return reason.ending() == Status.BROKEN ? "an aborted test" : reason.ending().toString();
        }
        return reason.ending() == Status.UNKNOWN ? "no verdict" : Anomaly.named(reason.anomalies().getFirst()).noun();
    }

    /**
     * Adds the cause of the first run that broke or has no verdict; only such failures have a cause. If the run is
     * stored, this adds the last log lines of the node that broke it.
     */
    private static void addFirstCause(Page.Builder page, Tally tally, Map<Long, Path> stored) {
        Optional<Tally.Failure> first = tally.failures().stream().filter(run -> !run.cause().isEmpty()).findFirst();
        if (first.isEmpty()) {
            return;
        }
        long seed = first.get().seed();
        page.fact("Reason", Printable.brief(first.get().cause()) + seedSuffix(tally, seed));

        if (stored.containsKey(seed)) {
            for (Explanation error : readErrors(stored.get(seed))) {
                error.log().forEach(line -> page.line("    | " + Printable.brief(line)));
            }
        }
    }

    /** Adds a note for each failure whose stored files show a valid run. They come from a replay, which may differ. */
    private static void addValidReplays(Page.Builder page, Tally tally, Map<Long, Path> stored) {
        for (Tally.Failure failure : tally.failures()) {
            Path folder = stored.get(failure.seed());
            if (folder != null && new StoredRun(folder).ending().equals(Optional.of(Status.VALID))) {
                Finding finding =
                        Finding.of(Code.VALID_REPLAY)
                                .with("cause", failure.reason())
                                .with("exception", failure.exception());
                page.note(Printable.text(asOneLine(finding)));
            }
        }
    }

    /** Explains the first stored run in which a kind of request never succeeded, because faults alone can do that. */
    private static void addStarvation(Page.Builder page, Tally tally, Map<Long, Path> stored) {
        for (long seed : new TreeSet<>(stored.keySet())) {
            Optional<Explanation> error = readErrors(stored.get(seed)).stream().findFirst();
            if (error.isPresent() && error.get().finding().code().equals(Stats.NEVER_SUCCEEDED)) {
                page.note(Printable.text(error.get().title()) + seedSuffix(tally, seed));
                page.fact("", error.get().lines().stream().map(Printable::text).toList());
                return;
            }
        }
    }

    /** Returns the errors of a stored run, or none if they cannot be read. */
    private static List<Explanation> readErrors(Path folder) {
        try {
            return ExplanationFile.read(folder).errors();
        } catch (IOException | IllegalArgumentException e) {
            return List.of(); // a full disk leaves half a file, and the verdict is known without it
        }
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
        if (failure.repeatCommand().isPresent()) {
            return SeedText.shorten(failure.repeatCommand().get());
        }

        // With a scenario, only a seed of --seeds chooses the message that is lost or late. So the command gets a range
        // with this one seed, and not --seed.
        long seed = failure.seed();
        Arguments sweep = new Arguments(tally.command()).without("--sim-version"); // the seed's name has the label
        List<String> seedOptions =
                sweep.hasScenario()
                        ? List.of("--seeds", labelled(tally, seed + ".." + seed))
                        : List.of("--engine", "sim", "--seed", labelled(tally, seed));
        return ShellWords.join(sweep.startingWith("maelstrom").with(seedOptions).all());
    }

    /** Returns a seed or a range as it is shown: with the number of the simulator that made these runs. */
    private static String labelled(Tally tally, Object seedOrRange) {
        return seedOrRange + SeedText.suffixOf(tally.command());
    }

    private static String seedSuffix(Tally tally, long seed) {
        return " (seed " + labelled(tally, seed) + ")";
    }

    private static String asOneLine(Finding finding) {
        return String.join(" ", FindingText.of(finding).text());
    }
}
