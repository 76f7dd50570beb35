package bench.cli.print;

import module java.base;
import bench.base.Context;
import bench.base.term.TerminalStream;
import bench.base.text.Nouns;
import bench.course.Catalogue;
import bench.engine.EngineKind;
import bench.finding.Code;
import bench.finding.Detail;
import bench.finding.Finding;
import bench.program.ShellWords;
import bench.report.RunReport;
import bench.report.explain.Explanation;
import bench.report.explain.FindingText;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.result.RunResult;
import bench.scenario.CommandWriter;
import bench.search.shrink.ShrinkResult;
import bench.verify.SearchResult;
import bench.verify.TestEvent;
import bench.verify.TestListener;
import bench.verify.TestResult;
import bench.verify.TestSpec;

/**
 * Follows a test of several runs, and prints its failure on one screen: one verdict, one report, the explanation, and
 * one command. The runs that have passed on the way are left out.
 */
final class FailurePrinter implements TestListener {

    private final Context context;
    private final TerminalStream out;
    private final Summary summary;
    private final boolean isWatched;

    private TestSpec spec;
    private Optional<RunReport> official = Optional.empty();
    /** The last run that has failed, and how it was shrunk. */
    private Optional<RunReport> failed = Optional.empty();
    private Optional<TestEvent.Shrunk> shrunk = Optional.empty();
    /** The last report of the search, and the last one that showed a bug. */
    private Optional<SearchResult> search = Optional.empty();
    private Optional<SearchResult> finder = Optional.empty();

    FailurePrinter(Context context, boolean isWatched) {
        this.context = context;
        this.out = context.out();
        this.summary = new Summary(context);
        this.isWatched = isWatched;
    }

    @Override
    public void on(TestEvent event) {
        switch (event) {
            case TestEvent.Built built -> {
                spec = built.plan().spec();
                official = Optional.empty(); // a test that restarts is built again
            }
            case TestEvent.RunEnded(_, RunReport report, _) -> {
                // Upstream's run prints no latency, so the metrics of a simulated one stay.
                if (!report.run().test().isQuietRun() && (official.isEmpty() || report.run().upstream().isEmpty())) {
                    official = Optional.of(report);
                }
                if (report.run().ending().isFailure()) {
                    failed = Optional.of(report);
                    shrunk = Optional.empty();
                    finder = Optional.empty();
                }
            }
            case TestEvent.Searched(SearchResult result) -> {
                search = Optional.of(result);
                finder = result.showsBug() ? search : finder;
            }
            case TestEvent.Shrunk small -> {
                failed = Optional.of(small.replay());
                shrunk = Optional.of(small);
            }
            default -> { }
        }
    }

    /** Whether the test has failed with an error to show. Upstream Maelstrom may fail one and leave only its log. */
    static boolean explains(TestResult result) {
        return result.ending().isFailure() && !result.findings().errors().isEmpty() && result.store().isPresent();
    }

    /** Prints what stands above the explanation, and may scroll out of a small window. */
    void printVerdict(TestResult result) {
        out.println(verdict(result));
        search.stream().flatMap(each -> each.remembered().stream())
                .filter(finding -> finding.is(Code.REMEMBERED_RUN_FAILS))
                .forEach(finding -> summary.note(FindingText.of(finding).label() + ": "
                        + context.shown(finding.detail(Detail.Remembered.class).orElseThrow().file())));
        official.ifPresent(summary::messagesAndLatency);
        shrunk.ifPresent(small -> new SearchPrinter(context, spec).printCaveats(small));
        result.findings().with(Finding.Severity.NOTE).stream()
                .filter(note -> note.finding().kind() != Finding.Kind.FALLBACK)
                .filter(note -> note.finding().kind() != Finding.Kind.UNCHECKED)
                .forEach(note -> summary.note(note.title()));
        if (result.report().isPresent()) {
            summary.file("Report", result.report().get());
        } else {
            result.store().filter(Files::exists).ifPresent(folder -> summary.file("Results", folder));
        }
    }

    /** Prints the explanation, and the command that repeats it. A watch session ends with its keys instead. */
    void printExplanation(TestResult result) throws IOException {
        String repeat = "Repeat      maelstrom " + ShellWords.join(command(result));
        if (isWatched) {
            out.println(repeat);
        }
        if (hasFound(Code.MAP_RACE)) {
            out.println("\n" + out.bad(out.fitted("✗ Go's race detector found " + foundBySearch() + ".", 4)));
            new RacePrinter(context).printFatal(finder.orElseThrow().races().orElseThrow());
        } else {
            if (hasFound(Code.HARMFUL_RACE)) {
                new RacePrinter(context).printHarmful(finder.orElseThrow().races().orElseThrow());
            }
            failed.ifPresentOrElse(
                    report -> new RunFailurePrinter(out, isWatched).print(report.with(result.findings())),
                    () -> new FindingPrinter(out).print(result.findings()));
        }
        if (!isWatched) {
            out.println("\n" + repeat);
        }
    }

    /** Such as {@code ✗ Invalid: lost (the official run; shrunk from 206 operations to 2)}. */
    private String verdict(TestResult result) {
        RunResult run = original(result);
        Explanation error = result.findings().errors().getFirst();
        if (hasFound(Code.MAP_RACE)) {
            return out.bad("✗ Invalid: a data race");
        }
        List<String> facts = new ArrayList<>(List.of(origin(run)));
        shrunk.flatMap(small -> small.counterexample().shrunk())
                .filter(small -> small.operationsAfter() < small.operationsBefore())
                .map(FailurePrinter::sizes).ifPresent(facts::add);
        if (run.cause().isOnlyLimits()) {
            search.filter(each -> each.runs() > 0 && !each.showsBug())
                    .ifPresent(each -> facts.add("no wrong answer in " + Nouns.count(each.runs(), "randomized run")));
        }
        String verdict = error.finding().is(Code.FLOOD) ? out.bad("✗ Invalid: limits")
                : finder.isPresent() && !run.isRunaway() ? summary.verdict(run.cause()) : summary.verdict(run);
        return verdict + " (" + String.join("; ", facts) + ")";
    }

    private static String sizes(ShrinkResult result) {
        return "shrunk from " + Nouns.count(result.operationsBefore(), "operation") + " to " + result.operationsAfter();
    }

    private String origin(RunResult run) {
        if (finder.isPresent()) {
            return finder.get().error().isEmpty() ? "a remembered run"
                    : foundBySearch() + ", --search-seed " + finder.get().seed();
        } else if (run.upstream().isPresent()) {
            return "the official run, on upstream Maelstrom";
        }
        return run.test().isQuietRun() ? "the quiet run" : "the official run";
    }

    private boolean hasFound(Code code) {
        return finder.flatMap(SearchResult::error).filter(error -> error.is(code)).isPresent();
    }

    private String foundBySearch() {
        return FindingText.of(finder.flatMap(SearchResult::error).orElseThrow()).label();
    }

    /** The deciding run before it was shrunk. */
    private RunResult original(TestResult result) {
        return shrunk.map(small -> small.counterexample().original()).or(result::run).orElseThrow();
    }

    /** It needs no stored file, so it also repeats a failure from the log of a pipeline. */
    private List<String> command(TestResult result) throws IOException {
        if (hasFound(Code.MAP_RACE)) { // only a search runs the race detector
            return command(spec.options(), List.of("--sim-version", "" + spec.options().get(TestOption.SIM_VERSION),
                    "--search-seed", Long.toString(finder.orElseThrow().seed())));
        }
        TestOptions test = original(result).test();
        return command(test, result.ranOn(EngineKind.SIM) ? SeedText.arguments(test)
                : List.of("--engine", result.engine()));
    }

    /** @param choice the options that choose among the runs of this test */
    private List<String> command(TestOptions test, List<String> choice) throws IOException {
        if (isTestOfLevel(test)) {
            return Stream.concat(Stream.of("challenge", spec.level().orElseThrow(), spec.bin()), choice.stream())
                    .toList();
        }
        return CommandWriter.write(test, false, Stream.concat(choice.stream(), Stream.of("--bin", spec.bin())).toList(),
                spec.args());
    }

    private boolean isTestOfLevel(TestOptions test) throws IOException {
        if (spec.level().isEmpty()) {
            return false;
        }
        Catalogue.Challenge level = Catalogue.require(spec.level().get());
        return (test.isQuietRun() || test.identity().equals(level.test().identity()))
                && spec.options().required().equals(level.test().required())
                && spec.args().equals(level.argsFor(context, spec.bin()));
    }
}
