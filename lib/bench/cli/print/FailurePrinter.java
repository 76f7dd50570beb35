package bench.cli.print;

import module java.base;
import bench.base.Context;
import bench.base.term.TerminalStream;
import bench.base.text.Nouns;
import bench.cli.print.FindingPrinter.Printed;
import bench.finding.Code;
import bench.finding.Detail;
import bench.finding.Finding;
import bench.program.ShellWords;
import bench.report.RunReport;
import bench.report.explain.Explanation;
import bench.report.explain.Explanations;
import bench.report.explain.FindingText;
import bench.report.explain.trace.print.TraceFile;
import bench.run.result.Judge;
import bench.run.result.RunResult;
import bench.search.shrink.ShrinkResult;
import bench.verify.RetainedRuns;
import bench.verify.SearchResult;
import bench.verify.TestResult;
import bench.verify.TestSpec;

/**
 * Prints the failure of a test that consists of several runs, such as a level with its quiet run, its official run and
 * its search. The reader gets one verdict, one report, one explanation, and one command that repeats the failure. The
 * runs that have passed on the way are left out.
 */
public final class FailurePrinter {

    /** The columns by which the continuation lines of a headline are indented. */
    private static final int WRAP_INDENT = 4;

    private final Context context;
    private final TerminalStream out;
    private final Summary summary;
    private final TestSpec spec;
    private final TestResult result;
    private final RetainedRuns runs;
    private final FailureOrigin origin;

    public FailurePrinter(Context context, TestSpec spec, TestResult result) {
        this.context = context;
        this.out = context.out();
        this.summary = new Summary(context);
        this.spec = spec;
        this.result = result;
        this.runs = result.runs();
        this.origin = new FailureOrigin(spec, result);
    }

    /**
     * Whether the test has failed with an error that this class can print. Upstream Maelstrom may fail a test and leave
     * only its log.
     */
    public static boolean canExplain(TestResult result) {
        return result.ending().isFailure() && !result.findings().errors().isEmpty() && result.store().isPresent();
    }

    /** Prints the verdict, the metrics, notes, and where the report is. */
    public void printVerdict() {
        out.println(verdictLine());
        runs.search().ifPresent(this::printRememberedFailures);
        runs.official().ifPresent(summary::messagesAndLatency);
        runs.shrunk().ifPresent(new AutoShrinkPrinter(context, spec)::printCaveats);
        printNotes(result.findings());

        if (result.report().isPresent()) {
            summary.file("Report", result.report().get());
        } else {
            result.store().filter(Files::exists).ifPresent(folder -> summary.file("Results", folder));
        }
    }

    /**
     * Prints what a brief result has in place of {@link #printVerdict}: the metrics if a limit was missed, the caveats,
     * and the notes among the {@link BriefFindings}.
     */
    public void printBriefNotes() {
        if (hasMissedLimit(result)) {
            runs.official().ifPresent(summary::messagesAndLatency);
        }
        runs.shrunk().ifPresent(new AutoShrinkPrinter(context, spec)::printCaveats);
        printNotes(BriefFindings.of(result.findings()));
    }

    /** Whether the test has missed a limit on messages or latency. That includes a run that was stopped at one. */
    public static boolean hasMissedLimit(TestResult result) {
        return result.findings().errors().stream()
                .map(Explanation::finding)
                .anyMatch(error -> error.code().equals(Judge.LIMITS) || error.is(Code.FLOOD));
    }

    /** Returns a line such as {@code ✗ Invalid: lost (the official run; shrunk from 206 operations to 2)}. */
    private String verdictLine() {
        RunResult original = origin.originalRun();
        if (origin.searchHasFound(Code.MAP_RACE)) {
            return out.bad("✗ Invalid: a data race");
        }

        List<String> facts = new ArrayList<>();
        facts.add(origin.describe());
        describeShrinking().ifPresent(facts::add);
        if (original.cause().isOnlyLimits()) {
            Optional<SearchResult> passingSearch = runs.search().filter(search -> !search.showsBug());
            passingSearch.flatMap(SwarmPrinter::describeCorrectRuns).ifPresent(facts::add);
        }
        return verdictOf(original) + " (" + String.join("; ", facts) + ")";
    }

    /** Returns the beginning of the verdict line, such as {@code ✗ Invalid: lost}. */
    private String verdictOf(RunResult original) {
        Finding firstError = result.findings().errors().getFirst().finding();
        if (firstError.is(Code.FLOOD)) { // the run was stopped early, because it could no longer meet a limit
            return out.bad("✗ Invalid: limits");
        }
        if (origin.wasFoundBySearch() && !original.isRunaway()) {
            return summary.verdict(original.cause());
        }
        return summary.verdict(original);
    }

    /** Returns a text such as {@code shrunk from 206 operations to 2}, if shrinking has removed any operation. */
    private Optional<String> describeShrinking() {
        Optional<ShrinkResult> shrunk = runs.shrunk().flatMap(event -> event.counterexample().shrunk());
        if (shrunk.isEmpty()) {
            return Optional.empty();
        }
        long before = shrunk.get().operationsBefore();
        long after = shrunk.get().operationsAfter();
        if (after >= before) {
            return Optional.empty();
        }
        return Optional.of("shrunk from " + Nouns.count(before, "operation") + " to " + after);
    }

    /** Prints the file of each failure that was remembered from an earlier test, and that still occurs. */
    private void printRememberedFailures(SearchResult search) {
        for (Finding finding : search.remembered()) {
            if (finding.is(Code.REMEMBERED_RUN_FAILS)) {
                Path file = finding.detail(Detail.Remembered.class).orElseThrow().file();
                summary.note(FindingText.of(finding).label() + ": " + context.shown(file));
            }
        }
    }

    /**
     * Prints the notes, with one line for all that was left unchecked. The caller prints the fallbacks: the notes that
     * the nodes run in a weaker or slower way than the bench prefers.
     */
    private void printNotes(Explanations findings) {
        for (Explanation note : findings.otherNotes()) {
            Finding.Kind kind = note.finding().kind();
            if (kind != Finding.Kind.FALLBACK && kind != Finding.Kind.UNCHECKED) {
                summary.note(note.title());
            }
        }
        summary.unchecked(findings);
    }

    /**
     * Whether the findings alone explain the failure. This is false if the explanation also needs a data race, or a
     * profile of the costs.
     */
    public boolean isExplainedByFindingsAlone() {
        if (origin.searchHasFound(Code.MAP_RACE) || origin.searchHasFound(Code.HARMFUL_RACE)) {
            return false;
        }
        Optional<RunReport> deciding = runs.deciding();
        boolean needsProfile = deciding.isPresent() && deciding.get().with(result.findings()).failsByCost();
        return !needsProfile;
    }

    /**
     * Prints why the test has failed: the data races, if any, and the errors with their trace or profile.
     *
     * @param findingPrinter must print to the same stream as this printer
     */
    public Printed printExplanation(FindingPrinter findingPrinter) {
        if (origin.searchHasFound(Code.MAP_RACE)) {
            String headline = "✗ Go's race detector found " + origin.labelOfSearchError() + ".";
            out.println("\n" + out.bad(out.fitted(headline, WRAP_INDENT)));
            new RacePrinter(context).printFatal(origin.dataRaces());
            return Printed.NOTHING;
        }
        if (origin.searchHasFound(Code.HARMFUL_RACE)) {
            new RacePrinter(context).printHarmful(origin.dataRaces());
        }

        if (runs.deciding().isPresent()) {
            RunReport deciding = runs.deciding().get();
            boolean showsFailure = deciding.run().ending().isFailure() || runs.shrunk().isPresent();
            if (showsFailure) {
                return findingPrinter.print(deciding.with(result.findings()));
            }
        }
        return findingPrinter.print(result.findings());
    }

    /** Returns the printer for the lines below the explanation. */
    public FooterPrinter footerPrinter() {
        return new FooterPrinter(context, () -> TraceFile.in(result.store().orElseThrow()));
    }

    /**
     * Returns the line with the command that repeats the failure. The command needs no stored file, so it also works
     * when it is copied from the log of a CI pipeline. If the run was stopped at its limit, a second line has the
     * command that makes the whole run.
     */
    public String commandLines() throws IOException {
        List<String> arguments = new FailureCommand(context, spec, result).repeatArguments();
        String repeatLine = "Repeat      maelstrom " + ShellWords.join(arguments);

        RunResult run = origin.originalRun();
        if (run.limitStop().isEmpty()) {
            return repeatLine;
        }
        return repeatLine + "\n" + "Whole run   " + spec.commandFor(run.test());
    }
}
