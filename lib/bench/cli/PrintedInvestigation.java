package bench.cli;

import module java.base;
import bench.base.Context;
import bench.base.term.TerminalStream;
import bench.base.text.Times;
import bench.cli.print.Block;
import bench.cli.print.Block.Extent;
import bench.cli.print.CostSection;
import bench.cli.print.CounterexampleSection;
import bench.cli.print.Page;
import bench.cli.print.RunSection;
import bench.cli.print.progress.TestMonitor;
import bench.course.LevelCommand;
import bench.course.Progress;
import bench.course.ProgressFiles;
import bench.program.ShellWords;
import bench.report.RunReport;
import bench.report.StoredRun;
import bench.report.cost.Profile;
import bench.report.explain.Explanation;
import bench.report.explain.Explanations;
import bench.run.SimVersion;
import bench.run.result.Reason;
import bench.run.result.RunResult;
import bench.scenario.SeedText;
import bench.search.RecordedRun;
import bench.search.why.NoReturn.Chance;
import bench.verify.Counterexample;
import bench.verify.TestEvent;
import bench.verify.TestListener;
import bench.verify.TestResult;
import bench.verify.TestService;
import bench.verify.TestSpec;
import bench.verify.plan.TestPlan;
import bench.verify.steps.Investigation.SavedScenario;
import bench.verify.steps.Investigation;

/**
 * Runs an {@link Investigation} of one simulated run, and prints it on the console. This serves {@code --shrink},
 * {@code --seeds}, {@code --exhaustive} and {@code why}. If a signal such as Ctrl-C interrupts it, it prints the
 * smallest failing run that was found by then.
 */
public final class PrintedInvestigation {

    /** The chart has a row for 0 %, and this many above it: one for every 20 %. */
    private static final int ROWS_ABOVE_ZERO = 5;

    /** The characters that one moment of the run takes in the chart. */
    private static final int COLUMN_WIDTH = 2;

    private static final String START_LABEL = "0 s";

    /** After a valid seed, the output suggests a search of the seeds from 1 to this one. */
    private static final int LAST_SUGGESTED_SEED = 1000;

    private static final String NO_DECISIVE_STEP = "No single step decides whether a run stays within its limits.";

    private final TestService service;
    private final TestPlan plan;
    private final Context context;
    private final TerminalStream out;
    private final TestSpec spec;

    /** For the work that is too short to show its progress. */
    private final Investigation investigation;

    private interface Work<T> {
        T run(Investigation monitored) throws IOException, InterruptedException;
    }

    /** @param plan the test whose options select the run */
    public PrintedInvestigation(TestService service, TestPlan plan) {
        this.service = service;
        this.plan = plan;
        this.context = service.engines().context();
        this.out = context.out();
        this.spec = plan.spec();
        this.investigation = service.investigate(plan, TestListener.NONE);
    }

    /**
     * Saves a failing run as a scenario, which is shrunk if the user has asked for that. Prints the scenario and its
     * errors, and returns whether it has any.
     *
     * @param folder the run's folder in the store; empty if the run is not stored yet
     */
    public boolean saveScenario(Optional<Path> folder) throws IOException, InterruptedException {
        RecordedRun run = investigation.recordRun();
        if (run.result().cause().isValid()) {
            CounterexampleSection.notReproducible("invalid", run.result().cause()).print(out);
            return false;
        }
        Consumer<Optional<TestResult>> keepResult = _ -> {}; // a test has published its failure before it shrinks
        SavedScenario saved = interruptibly(run, keepResult, monitored -> monitored.saveScenario(run, folder));

        Explanations findings = saved.counterexample().replay().findings();
        Page errors = Page.builder().problems(findings, Extent.USUAL).build();
        describeScenario(saved).then(describeFiles(saved, errors)).print(out);
        return !findings.errors().isEmpty();
    }

    /**
     * Replays the run, and prints why it fails.
     *
     * @param stored the run that the options come from, if any. If another simulator has made that run, the replay may
     *               be a different run. Unless the replay fails in the same way, this prints the stored explanation
     * @param onSignal gets the failure that is printed after a signal
     */
    public TestResult explainWhy(Optional<StoredRun> stored, Consumer<Optional<TestResult>> onSignal)
            throws IOException, InterruptedException {
        RecordedRun run = investigation.recordRun();
        int simVersion = SimVersion.ofStored(spec.options());
        if (stored.isPresent() && simVersion != SimVersion.CURRENT && !stored.get().failsLike(run.result())) {
            String format =
                    "The simulator has changed from %d to %d since this run, and the replay no longer gets its "
                            + "failure.%nThat does not prove a fix. This is the stored explanation:%n%n";
            out.printf(format, simVersion, SimVersion.CURRENT);
            Page.builder().problems(stored.get().findings(), Extent.UNABRIDGED).print(out);
            return investigation.finalResult(stored.get().ending().orElseThrow(), Optional.empty());
        }

        Reason cause = run.result().cause();
        printVerdict(run.result());
        Optional<RunReport> storedReport = Optional.empty();
        boolean isFailedQuietRun = !cause.isValid() && spec.options().isQuietRun();
        if (isFailedQuietRun && stored.isPresent()) { // the test has shown its trace already
            Page.builder().verbatim("Results", context.shown(stored.get().folder())).print(out);
        } else if (isFailedQuietRun || cause.isOnlyLimits()) {
            // The run is not stored, so there is no folder for a trace file, and the whole trace is printed.
            RunReport replay = investigation.explainWithoutStoring(run).replay();
            new RunSection(context, replay).errors(replay.findings(), Extent.UNABRIDGED).print(out);
        } else if (!cause.isValid()) {
            Investigation.Why why = interruptibly(run, onSignal, monitored -> monitored.explainWhy(run, stored));
            printWhy(why, stored.isPresent());
            storedReport = Optional.of(why.saved().counterexample().replay());
        }
        return investigation.finalResult(cause.ending(), storedReport);
    }

    /** Prints the stored explanation of a run that was stopped at its limit on messages or on bytes. */
    public static void printStoppedRun(TerminalStream out, Explanations findings, Profile profile) {
        out.println(NO_DECISIVE_STEP);
        new CostSection(profile).failure(findings).print(out);
    }

    /**
     * Prints the verdict of the replay, unless that verdict would mislead.
     *
     * <p>A run that tests only Raft's elections has no client requests, so the checkers accept it even if the elections
     * went wrong. Only a level judges the elections, from several such runs, so the user is sent to that level.
     */
    private void printVerdict(RunResult replay) throws IOException {
        boolean testsOnlyElections = spec.options().checksRaft() && replay.operations() == 0;
        if (testsOnlyElections && replay.cause().isValid()) {
            Consumer<String> printNote = note -> Page.builder().note(note).print(out);
            Progress progress = new ProgressFiles(context.folder(), printNote).read();
            Optional<LevelCommand> level = LevelCommand.forElections(context, spec.options().workload(), progress);
            if (level.isPresent()) {
                out.println(
                        "This run has no clients, and tests only the elections. Only challenge judges the items of "
                                + "their checklist,\nand explains the first that fails:\n");
                out.println("    maelstrom " + ShellWords.join(level.get().arguments(spec, List.of())));
                return;
            }
        }

        Reason cause = replay.cause();
        String seed = "Seed " + SeedText.of(spec.options().seed());
        if (cause.isValid()) {
            String seeds = "1.." + LAST_SUGGESTED_SEED;
            String advice = "--seeds " + seeds + " looks for one that is not.";
            out.println(seed + " is valid: there is nothing to explain. " + advice);
            return;
        }

        String subject = spec.options().hasPlan() ? "The scenario" : seed;
        out.println(subject + " is " + cause);
        if (cause.isOnlyLimits()) {
            out.println(NO_DECISIVE_STEP);
        } else if (spec.options().isQuietRun()) {
            out.println("No single step decides it: the quiet run has no faults, and one request at a time.");
        }
    }

    /**
     * Prints the decisive step below its chart, and a trace with all steps, so that it has that one. Without a decisive
     * step, the trace is abridged as usual, and is left out if the test that stored the run has shown it already.
     */
    private void printWhy(Investigation.Why why, boolean isStored) {
        SavedScenario saved = why.saved();
        boolean isNewScenario = !spec.options().hasPlan();
        if (isNewScenario) {
            describeScenario(saved).print(out);
        }
        if (why.step().isFound()) {
            printChart(why.step().answer().chances());
            out.println();
        }
        why.step().lines().forEach(out::println);
        out.println();

        Explanations findings = saved.counterexample().replay().findings();
        Page.Builder errors = Page.builder();
        if (why.step().isFound() && !findings.problems().isEmpty()) {
            List<Explanation> first = List.of(findings.problems().getFirst());
            errors.add(new Block.Problems(first, findings.remarksOnFirstError(), Extent.ALL_STEPS));
        } else if (isNewScenario || !isStored) {
            errors.problems(findings, Extent.USUAL);
        }
        describeFiles(saved, errors.build()).print(out);
    }

    /**
     * Charts the chance of failure over time: how many of the random continuations from each moment fail. Each moment
     * has one column, however close the moments are in time, so that a quick jump is visible.
     */
    private void printChart(List<Chance> chances) {
        out.println("The chance of failure in random continuations from each moment of the run:\n");
        for (int row = ROWS_ABOVE_ZERO; row >= 0; row--) {
            int percent = 100 * row / ROWS_ABOVE_ZERO;
            StringBuilder line = new StringBuilder("%5d %% |".formatted(percent));
            for (Chance chance : chances) {
                line.append(nearestRow(chance) == row ? "●" : " ").append(" ".repeat(COLUMN_WIDTH - 1));
            }
            out.println(line.toString().stripTrailing());
        }

        int axisWidth = COLUMN_WIDTH * chances.size();
        String endLabel = Times.seconds(chances.getLast().nanos());
        int gap = Math.max(1, axisWidth - START_LABEL.length() - endLabel.length());
        out.println("        +" + "-".repeat(axisWidth));
        out.println("         " + START_LABEL + " ".repeat(gap) + endLabel);
    }

    private static long nearestRow(Chance chance) {
        return Math.round((double) ROWS_ABOVE_ZERO * chance.failures() / chance.futures());
    }

    /** Returns how much the run has shrunk, its scenario, and the caveats and notes of its replay. */
    private Page describeScenario(SavedScenario saved) {
        Counterexample counterexample = saved.counterexample();
        Page.Builder page = Page.builder();
        counterexample.shrunk().ifPresent(shrunk -> page.add(CounterexampleSection.sizes(shrunk)));
        page.add(CounterexampleSection.scenario(saved.scenario()));
        counterexample.replay().findings().otherNotes().forEach(note -> page.note(note.title()));
        return page.add(CounterexampleSection.caveats(counterexample, spec)).build();
    }

    /** Returns the files of a scenario, its errors, and the command that replays it. */
    private Page describeFiles(SavedScenario saved, Page errors) {
        Page.Builder page = Page.builder().verbatim("Scenario", context.shown(saved.file()));
        saved.report().ifPresent(report -> page.verbatim("Report", context.shown(report)));

        String command = CounterexampleSection.replayCommand(context, saved.file(), spec);
        Page replay = Page.builder().verbatim("Replay", command).build();
        return page.add(errors).add(errors.footer(saved::traceFile, replay, context)).build();
    }

    /** Does the work. If a signal arrives meanwhile, this prints the smallest failure so far, and never returns. */
    private <T> T interruptibly(RecordedRun failed, Consumer<Optional<TestResult>> onSignal, Work<T> work)
            throws IOException, InterruptedException {
        try (TestMonitor monitor = TestMonitor.onConsole(context, /* preface= */ "", onSignal)) {
            monitor.on(new TestEvent.Built(plan)); // the node was built before the monitor existed
            monitor.on(new TestEvent.FoundFailure(failed.result()));
            return work.run(service.investigate(plan, monitor));
        }
    }
}
