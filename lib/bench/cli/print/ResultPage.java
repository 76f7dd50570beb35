package bench.cli.print;

import module java.base;
import bench.base.Context;
import bench.base.shell.Arguments;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import bench.check.Status;
import bench.cli.print.Block.Extent;
import bench.cli.print.Block.Tone;
import bench.course.MissedLimits;
import bench.engine.Engine;
import bench.engine.EngineKind;
import bench.finding.Code;
import bench.finding.Finding;
import bench.program.ShellWords;
import bench.report.RunReport;
import bench.report.explain.Explanation;
import bench.report.explain.Explanations;
import bench.report.explain.FindingText;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.print.TraceFile;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.result.Judge;
import bench.run.result.Reason;
import bench.run.result.RunResult;
import bench.scenario.SeedText;
import bench.search.shrink.ShrinkResult;
import bench.verify.Counterexample;
import bench.verify.ShownRun;
import bench.verify.TestResult;
import bench.verify.TestSpec;
import bench.verify.TestState;
import bench.verify.plan.Step;
import bench.verify.plan.TestPlan;

/**
 * All that there is to show of a finished test, in parts that a console and {@code watch} put in their own order.
 *
 * <p>The summary has one of two forms. If a test of several runs has failed, the reader gets one verdict, one report
 * and one command, and the runs that have passed on the way are left out. Any other test lists its runs.
 *
 * @param summary     the verdict, the metrics, the notes, and where the files are
 * @param explanation the errors with their trace or profile; empty if there are none
 * @param commands    the file with the whole trace, and the commands that give a hint and repeat the failure
 * @param nextStep    the commands that show more of the failure, or give a hint
 * @param brief       the explanation with only those notes that help with the next edit
 */
public record ResultPage(Page summary, Page explanation, Page commands, Page nextStep, Page brief) {

    /**
     * What a page needs to know of the command that has run the test.
     *
     * @param began           runs since then belong to this command, so the test is not compared with them
     * @param whyCommand      the {@code maelstrom why} command that explains a run of this test, without a seed
     * @param expectedVerdict the verdict that the test's scenario expects, if any
     */
    public record Invocation(LocalDateTime began, List<String> whyCommand, Optional<String> expectedVerdict) {}

    /**
     * Returns the page of a finished test. This prints nothing. It reads earlier runs from the store to compare their
     * cost, and writes the whole trace into the run's folder if the page abridges it.
     */
    public static ResultPage of(Context context, TestState test, Invocation invocation) throws IOException {
        return new Writer(context, test, invocation).write();
    }

    /** Whether the page of a test shows only its failure, and not its runs. */
    private static boolean showsOnlyFailure(TestState test) {
        TestResult result = test.result();
        // Upstream Maelstrom may fail a test, and leave only its log.
        boolean canExplain =
                result.ending().isFailure() && !result.findings().errors().isEmpty() && result.store().isPresent();
        if (!canExplain || test.plan().spec().asksForShrink()) {
            return false;
        }
        boolean hasSeveralRuns = test.plan().spec().level().isPresent() || test.plan().hasStep(Step.Kind.SEARCH);
        return hasSeveralRuns || result.deciding().orElseThrow().counterexample().isPresent();
    }

    /**
     * Whether the heading of each run is shown as the run begins, and so is not part of the page. In a search it is
     * not, because the failure may come from another run, unless the user is following the logs of each run.
     */
    public static boolean announcesRuns(TestPlan plan) {
        return !plan.hasStep(Step.Kind.SEARCH) || plan.request().isLogged();
    }

    /** Returns the whole result, in the order in which the explanation is in view when the output ends or opens. */
    public Page details(PagePrinter.Medium medium) {
        if (medium == PagePrinter.Medium.CONSOLE) {
            return summary.then(explanation).then(commands);
        }
        return Page.builder().add(explanation).gap().add(summary).add(commands).build();
    }

    /** Writes the parts of the page for one test. */
    private static final class Writer {

        /** The columns by which the continuation lines of a headline are indented. */
        private static final int WRAP_INDENT = 4;

        private final Context context;
        private final TestState test;
        private final Invocation invocation;
        private final TestSpec spec;
        private final TestResult result;
        private final SearchSection search;

        Writer(Context context, TestState test, Invocation invocation) {
            this.context = context;
            this.test = test;
            this.invocation = invocation;
            this.spec = test.plan().spec();
            this.result = test.result();
            this.search = new SearchSection(context, spec, test.search());
        }

        ResultPage write() throws IOException {
            Page explanation = explain(result.findings(), Extent.USUAL);
            if (showsOnlyFailure(test)) {
                ShownRun failure = result.deciding().orElseThrow();
                boolean hasOwnCommand = !result.findings().errors().getFirst().repeat().isEmpty();
                Page repeat = hasOwnCommand ? Page.EMPTY : new FailureCommand(context, spec).linesFor(failure);
                Page commands = footer(explanation, offerHint().then(repeat));
                Page summary = summarizeFailure(failure);
                return new ResultPage(summary, explanation, commands, Page.EMPTY, describeBriefly(failure));
            }
            // With --shrink, a smaller run is explained in place of this one.
            Page wholeRun = result.run().map(new FailureCommand(context, spec)::wholeRunLine).orElse(Page.EMPTY);
            Page commands =
                    spec.asksForShrink() ? Page.EMPTY : footer(explanation, repeatFailedQuietRun().then(wholeRun));
            Page summary = listRuns();
            Page nextStep = suggestMoreDetail().then(offerHint());
            return new ResultPage(summary, explanation, commands, nextStep, summary.then(explanation));
        }

        private Page footer(Page explanation, Page commands) {
            return explanation.footer(() -> TraceFile.in(result.store().orElseThrow()), commands, context);
        }

        /** Returns why the test has failed: the data races, if any, and the errors with their trace or profile. */
        private Page explain(Explanations findings, Extent extent) {
            Page.Builder page = Page.builder();
            if (findings.errors().isEmpty()) {
                return page.build();
            }
            if (result.deciding().isEmpty()) {
                return page.problems(findings, extent).build();
            }

            ShownRun run = result.deciding().get();
            if (run.origin() instanceof ShownRun.Search(Finding error)) {
                if (error.is(Code.MAP_RACE)) {
                    String headline = "✗ Go's race detector found " + FindingText.of(error).label() + ".";
                    page.gap().add(new Block.Prose(Tone.BAD, headline, WRAP_INDENT));
                    return page.add(search.fatalRace()).build();
                }
                if (error.is(Code.HARMFUL_RACE)) {
                    page.add(search.harmfulRaces());
                }
                if (run.counterexample().isEmpty()) { // the error needs no failing run, so this run does not explain it
                    return page.problems(findings, extent).build();
                }
            }
            String commandOfOtherRun = findings.errors().getFirst().repeat();
            if (!commandOfOtherRun.isEmpty()) {
                return page.problems(findings, extent).gap().verbatim("Repeat", commandOfOtherRun).build();
            }
            return page.add(new RunSection(context, run.report()).errors(findings, extent)).build();
        }

        // ---- the summary of a test that shows only its failure ----

        private Page summarizeFailure(ShownRun failure) {
            Page.Builder page = Page.builder();
            page.add(verdictOf(failure));
            page.add(search.rememberedFailures());
            addMetricsOfOfficialRun(page);
            addCaveatsAndNotes(page, failure, result.findings());
            if (failure.counterexample().filter(found -> found.shrinking().mayBeSmaller()).isPresent()) {
                page.note("a smaller run may fail, too; --shrink spends more time on shrinking");
            }
            if (result.report().isPresent()) {
                page.verbatim("Report", context.shown(result.report().get()));
            } else {
                result.store().filter(Files::exists).ifPresent(run -> page.verbatim("Results", context.shown(run)));
            }
            if (result.ending().isJudged()) {
                page.line(RunReport.closingLine(result.ending()));
            }
            addRunCount(page);
            return page.build();
        }

        /** Returns a failure for {@code watch}. The metrics matter for the next edit only if a limit was missed. */
        private Page describeBriefly(ShownRun failure) {
            Explanations findings = BriefFindings.of(result.findings());
            Page.Builder page = Page.builder().add(explain(findings, Extent.BRIEF)).gap();
            if (result.hasMissedLimit()) {
                addMetricsOfOfficialRun(page);
            }
            addCaveatsAndNotes(page, failure, findings);
            return page.build();
        }

        /** Returns a line such as {@code ✗ Invalid: lost (the official run; shrunk from 206 operations to 2)}. */
        private Block verdictOf(ShownRun failure) {
            if (failure.isFoundBySearchAs(Code.MAP_RACE)) {
                return new Block.Line(Tone.BAD, "✗ Invalid: a data race", "");
            }

            RunResult original = failure.original();
            if (original.ending() == Status.VALID) { // no checker has objected, so the errors are the reason
                List<String> codes = result.findings().errors().stream().map(error -> error.finding().code()).toList();
                return RunSection.verdict(new Reason(result.ending(), codes.stream().distinct().toList()), List.of());
            }
            List<String> facts = new ArrayList<>(List.of(describeOrigin(failure)));
            Optional<ShrinkResult> shrunk = failure.counterexample().flatMap(Counterexample::shrunk);
            if (shrunk.isPresent() && shrunk.get().operationsAfter() < shrunk.get().operationsBefore()) {
                String before = Nouns.count(shrunk.get().operationsBefore(), "operation");
                facts.add("shrunk from " + before + " to " + shrunk.get().operationsAfter());
            }
            int correctRuns = test.search().showsBug() ? 0 : test.search().counts().judged();
            if (original.cause().isOnlyLimits() && correctRuns > 0) {
                facts.add("no wrong answer in " + Nouns.count(correctRuns, "randomized run"));
            }

            // A flood stops the run early, because the run can no longer meet a limit.
            if (result.findings().errors().getFirst().finding().is(Code.FLOOD)) {
                return RunSection.verdict(new Reason(Status.INVALID, List.of(Judge.LIMITS)), facts);
            }
            boolean isFromSearch =
                    failure.origin() instanceof ShownRun.Search || failure.origin() == ShownRun.Part.REMEMBERED_FAILURE;
            if (isFromSearch && !original.isRunaway()) {
                return RunSection.verdict(original.cause(), facts);
            }
            return RunSection.verdict(original, facts);
        }

        private String describeOrigin(ShownRun failure) {
            boolean isUpstream = failure.original().upstream().isPresent();
            return switch (failure.origin()) {
                case ShownRun.Part.QUIET_RUN -> "the quiet run";
                case ShownRun.Part.OFFICIAL_RUN -> "the official run" + (isUpstream ? ", on upstream Maelstrom" : "");
                case ShownRun.Part.OFFICIAL_RUN_WITHOUT_FAULTS -> "the official run, without its faults";
                case ShownRun.Part.REMEMBERED_FAILURE -> "a remembered failure";
                case ShownRun.Elections _ -> "a run without clients";
                case ShownRun.Search(Finding error) ->
                        FindingText.of(error).label() + ", --search-seed " + SeedText.of(test.plan().seed());
            };
        }

        private void addMetricsOfOfficialRun(Page.Builder page) {
            test.official().ifPresent(run -> page.add(new RunSection(context, run.report()).messagesAndLatency()));
        }

        /** Adds the caveats of shrinking, and the notes except for the fallbacks, which were shown as notices. */
        private void addCaveatsAndNotes(Page.Builder page, ShownRun failure, Explanations findings) {
            failure.counterexample().ifPresent(found -> page.add(CounterexampleSection.caveats(found, spec)));
            for (Explanation note : findings.otherNotes()) {
                Finding.Kind kind = note.finding().kind();
                if (kind != Finding.Kind.FALLBACK && kind != Finding.Kind.UNCHECKED) {
                    page.note(note.title());
                }
            }
            page.unchecked(findings);
        }

        // ---- the summary of any other test ----

        /** Returns the runs of the test in their order, and then what holds for the test as a whole. */
        private Page listRuns() {
            Page.Builder page = Page.builder();
            if (!announcesRuns(test.plan()) && test.plan().hasStep(Step.Kind.EARLY_QUIET_RUN)) {
                test.quietRun()
                        .filter(TestState::matchesModel)
                        .ifPresent(quiet -> page.add(RunSection.matchedModel(quiet.run())));
            }

            // Another run than the official one decides if upstream Maelstrom follows it, or if the quiet run fails.
            Optional<ShownRun> official = test.official();
            Optional<ShownRun> other = result.deciding().filter(run -> !isOfficial(run));
            if (official.isPresent() && (other.isEmpty() || official.get().report().run().ending() == Status.VALID)) {
                addRun(page, official.get());
            }
            page.reach(findingsOnReach());
            page.add(search.summary(result.ending()));
            if (result.isValid()) {
                page.problems(warningsOfOtherRuns(), Extent.UNABRIDGED); // they are not stored, so have no trace file
            }
            if (other.isPresent()) {
                addRun(official.isPresent() ? page.gap() : page, other.get());
            }

            page.unchecked(result.findings());
            if (result.isValid()) {
                if (test.plan().steps().size() > 1) {
                    page.fallbacks(result.findings()); // again, because several runs have pushed them out of sight
                }
                addMissedLimits(page);
            }
            if (result.ending().isJudged()) {
                page.gap().line(RunReport.closingLine(result.ending()));
            }
            addRunCount(page);
            if (result.isValid()) {
                addWarningsForScripts(page);
            }
            if (invocation.expectedVerdict().isPresent()) {
                Reason actual = result.run().orElseThrow().reason();
                page.add(CounterexampleSection.expectation(invocation.expectedVerdict().get(), actual));
            }
            addWhyCommand(page);
            return page.build();
        }

        /** Returns what a workload file has reached or missed, except for errors, which the explanation shows. */
        private List<Explanation> findingsOnReach() {
            Set<Code> codes = Set.of(Code.REACHED, Code.NEVER_REACHED, Code.REQUIRE_NEVER_CALLED);
            return result.findings().ranked().stream()
                    .filter(found -> codes.stream().anyMatch(found.finding()::is))
                    .toList();
        }

        private boolean isOfficial(ShownRun run) {
            return test.official().isPresent() && test.official().get().report() == run.report();
        }

        private void addRun(Page.Builder page, ShownRun run) {
            if (!announcesRuns(test.plan())) {
                Engine.Request request = test.plan().request().withOptions(run.report().run().test());
                page.add(RunSection.heading(context, run.engine(), request));
            }
            // Another run may have refuted a warning of this one, such as that a type of request never succeeds.
            Explanations findings = run.report().findings().filter(this::holdsForTest);
            page.add(new RunSection(context, run.report().with(findings)).summary(invocation.began()));
        }

        private boolean holdsForTest(Finding finding) {
            return finding.severity() != Finding.Severity.WARNING
                    || result.findings().problems().stream().anyMatch(known -> known.finding().isAboutSameAs(finding));
        }

        /** Returns the warnings of the test that no run on this page shows. */
        private Explanations warningsOfOtherRuns() {
            List<Explanation> ofOfficialRun =
                    test.official().map(run -> run.report().findings().problems()).orElse(List.of());
            List<Explanation> warnings = new ArrayList<>();
            for (Explanation warning : result.findings().problems()) {
                boolean isShown =
                        ofOfficialRun.stream().anyMatch(shown -> shown.finding().isAboutSameAs(warning.finding()));
                if (!isShown && !warning.repeat().isEmpty()) {
                    warnings.add(warning);
                }
            }
            return new Explanations(warnings);
        }

        /** Adds a note if a run has passed fly.io's command, but would not pass any of the levels that use it. */
        private void addMissedLimits(Page.Builder page) {
            List<MissedLimits> missed = MissedLimits.of(spec.options(), result.figures());
            if (missed.isEmpty()) {
                return;
            }
            String levels = missed.stream().map(MissedLimits::level).collect(Collectors.joining(" or "));

            List<String> lines = new ArrayList<>();
            lines.add("This command checks no limits, and the run does not meet those of level " + levels + ".");
            for (MissedLimits atLevel : missed) {
                atLevel.sentences().forEach(sentence -> lines.add(atLevel.level() + ": " + sentence));
            }
            lines.add("To test with the limits: maelstrom challenge " + missed.getFirst().level() + " FILE");
            page.fact("Note", lines);
        }

        private void addRunCount(Page.Builder page) {
            if (spec.testCount() > 1) {
                TestState.RunCount runs = test.officialRuns();
                page.fact("Runs", "%d of %d ran, %d passed".formatted(runs.made(), spec.testCount(), runs.passed()));
            }
        }

        /** Adds all warnings in one line, which scripts such as that of the GitHub action find by its label. */
        private void addWarningsForScripts(Page.Builder page) {
            String warnings = result.findings().warning();
            if (!warnings.isEmpty()) {
                page.add(new Block.Fact(Tone.DOUBTFUL, "Warning", List.of(Printable.text(warnings))));
            }
            result.findings().warningCommands().forEach(command -> page.verbatim("Repeat", command));
        }

        // ---- what to do after the failure of a single run ----

        /** Returns the run that is invalid, if the user has not already got it as a scenario, or asked to shrink it. */
        private Optional<RunResult> runToInvestigate() {
            boolean isOpen = result.ending() == Status.INVALID && !spec.asksForShrink();
            return result.run().filter(run -> isOpen && !run.test().hasPlan());
        }

        private void addWhyCommand(Page.Builder page) {
            Optional<RunResult> run = runToInvestigate();
            if (run.isEmpty() || run.get().test().isQuietRun()) {
                return;
            }
            boolean hasWrongAnswer = run.get().failure().isEmpty() && !result.exceedsOnlyLimits();
            if (hasWrongAnswer && result.ranOn(EngineKind.SIM)) {
                List<String> seed = List.of("--seed", SeedText.of(run.get().test().seed()));
                Arguments command = new Arguments(invocation.whyCommand()).with(seed);
                page.line("Find the step that caused it:  " + ShellWords.join(command.all()));
            }
        }

        /** Returns the command that repeats a failing quiet run, whose options differ from those of the test. */
        private Page repeatFailedQuietRun() {
            Optional<TestOptions> quiet = runToInvestigate().map(RunResult::test).filter(TestOptions::isQuietRun);
            if (quiet.isEmpty()) {
                return Page.EMPTY;
            }
            TestOptions options = result.ranOn(EngineKind.SIM) ? quiet.get() : quiet.get().reset(TestOption.SEED);
            return Page.builder().verbatim("Repeat", spec.commandFor(options)).build();
        }

        /** Returns the line that says how to see more of the failure, if there is more. */
        private Page suggestMoreDetail() {
            if (result.isValid()) {
                return Page.EMPTY;
            }
            Trace trace = result.findings().firstTrace();
            boolean hasTrace = result.ending() == Status.INVALID && !trace.steps().isEmpty();
            boolean endsWithTrace = hasTrace && !spec.asksForShrink(); // --shrink prints another run after the trace
            if (result.deciding().isPresent() && result.deciding().get().report().failsByCost()) {
                return tip("maelstrom report has the whole profile");
            }
            if (!endsWithTrace) {
                return Page.EMPTY;
            }
            if (trace.extent() == Trace.Extent.WHOLE) {
                return tip("maelstrom report draws these steps");
            }
            // why needs the simulator, and finds nothing more in a quiet run.
            boolean canAskWhy = result.ranOn(EngineKind.SIM) && !result.run().orElseThrow().test().isQuietRun();
            return tip("maelstrom " + (canAskWhy ? "why" : "report") + " shows more steps");
        }

        private static Page tip(String text) {
            return Page.builder().gap().line("Tip: " + text + ".").build();
        }

        /** Returns the command for a hint, if a level has failed. No hint helps a node that does not start. */
        private Page offerHint() {
            if (spec.level().isEmpty() || !result.ending().isFailure() || result.hasFailedToStart()) {
                return Page.EMPTY;
            }
            return Page.builder().verbatim("Hint", "maelstrom hint " + spec.level().get()).build();
        }
    }
}
