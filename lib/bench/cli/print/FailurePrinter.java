package bench.cli.print;

import module java.base;
import bench.base.Context;
import bench.base.term.TerminalStream;
import bench.base.text.Nouns;
import bench.cli.print.FindingPrinter.Printed;
import bench.course.Catalogue;
import bench.course.LevelCommand;
import bench.engine.EngineKind;
import bench.finding.Code;
import bench.finding.Detail;
import bench.finding.Finding;
import bench.program.ShellWords;
import bench.report.explain.Explanation;
import bench.report.explain.FindingText;
import bench.report.explain.trace.print.TraceFile;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.scenario.CommandWriter;
import bench.scenario.SeedText;
import bench.search.shrink.ShrinkResult;
import bench.verify.RetainedRuns;
import bench.verify.SearchResult;
import bench.verify.TestResult;
import bench.verify.TestSpec;

/**
 * Prints the failure of a test of several runs: one verdict, one report, the explanation, and one
 * command. The runs that have passed on the way are left out.
 */
public final class FailurePrinter {

    private final Context context;
    private final TerminalStream out;
    private final Summary summary;
    private final TestSpec spec;
    private final TestResult result;
    private final RetainedRuns runs;

    public FailurePrinter(Context context, TestSpec spec, TestResult result) {
        this.context = context;
        this.out = context.out();
        this.summary = new Summary(context);
        this.spec = spec;
        this.result = result;
        this.runs = result.runs();
    }

    /** Whether the test has failed with an error to show. Upstream Maelstrom may fail one and leave only its log. */
    public static boolean explains(TestResult result) {
        return result.ending().isFailure() && !result.findings().errors().isEmpty() && result.store().isPresent();
    }

    /** Prints the verdict, the metrics, notes, and where the report is. */
    public void printVerdict() {
        out.println(verdict());
        runs.search().stream()
                .flatMap(each -> each.remembered().stream())
                .filter(finding -> finding.is(Code.REMEMBERED_RUN_FAILS))
                .forEach(finding ->
                        summary.note(
                                FindingText.of(finding).label()
                                        + ": "
                                        + context.shown(finding.detail(Detail.Remembered.class).orElseThrow().file())));
        runs.official().ifPresent(summary::messagesAndLatency);
        runs.shrunk().ifPresent(small -> new SearchPrinter(context, spec).printCaveats(small));
        result.findings().otherNotes().stream()
                .filter(note -> note.finding().kind() != Finding.Kind.FALLBACK)
                .filter(note -> note.finding().kind() != Finding.Kind.UNCHECKED)
                .forEach(note -> summary.note(note.title()));
        summary.unchecked(result.findings());
        if (result.report().isPresent()) {
            summary.file("Report", result.report().get());
        } else {
            result.store().filter(Files::exists).ifPresent(folder -> summary.file("Results", folder));
        }
    }

    public String repeatLine() throws IOException {
        return "Repeat      maelstrom " + ShellWords.join(command());
    }

    public FooterPrinter footer() {
        return new FooterPrinter(context, () -> TraceFile.in(result.store().orElseThrow()));
    }

    /** Whether the findings are the whole explanation, without a profile or a data race. */
    public boolean needsOnlyFindings() {
        return !hasFound(Code.MAP_RACE)
                && !hasFound(Code.HARMFUL_RACE)
                && runs.deciding().filter(report -> report.with(result.findings()).failsByCost()).isEmpty();
    }

    /** @param findings prints to the same stream as this printer */
    public Printed printExplanation(FindingPrinter findings) {
        if (hasFound(Code.MAP_RACE)) {
            out.println("\n" + out.bad(out.fitted("✗ Go's race detector found " + foundBySearch() + ".", 4)));
            new RacePrinter(context).printFatal(runs.finder().orElseThrow().races().orElseThrow());
            return Printed.NOTHING;
        }
        if (hasFound(Code.HARMFUL_RACE)) {
            new RacePrinter(context).printHarmful(runs.finder().orElseThrow().races().orElseThrow());
        }
        return runs.deciding()
                .filter(it -> it.run().ending().isFailure() || runs.shrunk().isPresent())
                .map(report -> findings.print(report.with(result.findings())))
                .orElseGet(() -> findings.print(result.findings()));
    }

    /** Such as {@code ✗ Invalid: lost (the official run; shrunk from 206 operations to 2)}. */
    private String verdict() {
        RunResult run = original();
        Explanation error = result.findings().errors().getFirst();
        if (hasFound(Code.MAP_RACE)) {
            return out.bad("✗ Invalid: a data race");
        }
        List<String> facts = new ArrayList<>(List.of(origin(run)));
        runs.shrunk()
                .flatMap(small -> small.counterexample().shrunk())
                .filter(small -> small.operationsAfter() < small.operationsBefore())
                .map(FailurePrinter::sizes)
                .ifPresent(facts::add);
        if (run.cause().isOnlyLimits()) {
            runs.search()
                    .filter(search -> !search.showsBug())
                    .flatMap(SearchPrinter::noWrongAnswer)
                    .ifPresent(facts::add);
        }
        String verdict =
                error.finding().is(Code.FLOOD)
                        ? out.bad("✗ Invalid: limits")
                        : runs.finder().isPresent() && !run.isRunaway()
                                ? summary.verdict(run.cause())
                                : summary.verdict(run);
        return verdict + " (" + String.join("; ", facts) + ")";
    }

    private static String sizes(ShrinkResult result) {
        return "shrunk from " + Nouns.count(result.operationsBefore(), "operation") + " to " + result.operationsAfter();
    }

    private String origin(RunResult run) {
        if (runs.finder().isPresent()) {
            return runs.finder().get().error().isEmpty()
                    ? "a remembered failure"
                    : foundBySearch()
                            + ", --search-seed "
                            + SeedText.ofSearch(runs.finder().get().seed(), spec.options());
        } else if (run.upstream().isPresent()) {
            return "the official run, on upstream Maelstrom";
        }
        if (unfinishedRun().isPresent()) {
            return "a run without clients";
        }
        return run.test().isQuietRun() ? "the quiet run" : "the official run";
    }

    private boolean hasFound(Code code) {
        return runs.finder().flatMap(SearchResult::error).filter(error -> error.is(code)).isPresent();
    }

    private String foundBySearch() {
        return FindingText.of(runs.finder().flatMap(SearchResult::error).orElseThrow()).label();
    }

    /** The deciding run before it was shrunk. */
    private RunResult original() {
        return runs.shrunk().map(small -> small.counterexample().original()).or(result::run).orElseThrow();
    }

    /** Present if the deciding run has tested the elections alone, because clients got error 10 in this one. */
    private Optional<RunResult> unfinishedRun() {
        return result.wholeRun()
                .flatMap(TestResult::run)
                .filter(spec::testsElectionsAfter)
                .filter(_ -> runs.shrunk().isEmpty());
    }

    /** It needs no stored file, so it also repeats a failure from the log of a pipeline. */
    private List<String> command() throws IOException {
        if (hasFound(Code.MAP_RACE)) { // only a search runs the race detector
            String seed = SeedText.ofSearch(runs.finder().orElseThrow().seed(), spec.options());
            return command(spec.options(), List.of("--search-seed", seed));
        }
        TestOptions test = unfinishedRun().orElseGet(this::original).test();
        return command(
                test,
                result.ranOn(EngineKind.SIM)
                        ? List.of("--seed", SeedText.of(test))
                        : List.of("--engine", result.engine()));
    }

    /** @param choice the options that choose among the runs of this test */
    private List<String> command(TestOptions test, List<String> choice) throws IOException {
        if (unfinishedRun().isPresent() || isTestOfLevel(test)) { // only a level tests the elections alone
            return new LevelCommand(context, Catalogue.require(spec.level().orElseThrow())).arguments(spec, choice);
        }
        return CommandWriter.write(
                test, false, Stream.concat(choice.stream(), Stream.of("--bin", spec.bin())).toList(), spec.args());
    }

    private boolean isTestOfLevel(TestOptions test) throws IOException {
        if (spec.level().isEmpty()) {
            return false;
        }
        Catalogue.Challenge level = Catalogue.require(spec.level().get());
        return (test.isQuietRun() || test.identity().equals(level.test().identity()))
                && spec.options().required().equals(level.test().required())
                && spec.args().equals(level.headerOf(context, spec.bin()).args());
    }
}
