package bench.cli.watch;

import module java.base;
import bench.base.Context;
import bench.base.UsageException;
import bench.base.term.TerminalStream;
import bench.base.text.Printable;
import bench.check.Status;
import bench.cli.course.HintPrinter;
import bench.cli.course.Levels;
import bench.cli.course.NewCommand;
import bench.cli.options.SearchOptions;
import bench.cli.print.Page;
import bench.cli.print.ResultPage;
import bench.cli.print.progress.TestUpdate;
import bench.cli.watch.CourseState.Trigger;
import bench.course.Catalogue;
import bench.course.Catalogue.Challenge;
import bench.course.Lesson;
import bench.course.Progress;
import bench.course.ProgressFiles;
import bench.course.RunRetention;
import bench.course.Solution;
import bench.engine.RunFlag;
import bench.report.explain.Explanation;
import bench.run.log.HelperLine;
import bench.run.storage.Store;
import bench.verify.TestResult;
import bench.verify.TestSpec;

/**
 * The controller of {@code maelstrom watch}. It decides what a save or a key does, and changes the {@link
 * CourseState}, which a {@link CourseView} shows.
 *
 * <p>All methods run on the thread of the {@link WatchLoop}. Tests run in the background, as tasks of that loop.
 */
final class CourseSession implements WatchLoop.Session {

    private static final String KEYS =
            """
            w        the result of the last save; if that is in view, all of its steps
            r        test again, and show all details
            h        the next hint
            e        the earlier hints, also those that were skipped
            t        the task of this level
            p        what your nodes have printed
            o        open the report in a browser
            l        the list of levels
            c        create the file of this level, if it is missing
            Space    the next page; on a full screen also ↑, ↓, Page Up and Page Down
            n        the next level, after a pass
            q        quit

            After a pass, or after the last hint:
            s        our solution, and its cost beside yours
            d        how our solution differs from that of the previous level
            f        the full solution, at 3e, 5c and 6c
            """;

    /** The most logs to print. With more logs on one screen, each would get too few lines. */
    private static final int MAX_LOGS = 5;

    /** About one screen. These lines are divided evenly among the logs. */
    private static final int MAX_LOG_LINES = 30;

    private final Context context;
    private final Set<RunFlag> flags;
    private final CourseState state;
    private final CourseView view;
    private final WatchRunner runner;
    private final WatchLoop loop;
    private final TerminalStream out;
    private final LevelMenu levelMenu;
    private final SolutionViewer solutionViewer;
    private final RunRetention retention;
    private final ProgressFiles progressFiles;

    /** All tests use one seed, so that two results differ only because of the edit between them. */
    private final long seed;

    /** Gives a test the seed and the number of runs that the environment asks for, if it does. */
    private final UnaryOperator<TestSpec> environment;

    /** @param requestedLevel the level to begin with; empty to continue where the learner has stopped */
    CourseSession(
            WatchLoop loop,
            CourseState state,
            CourseView view,
            WatchRunner runner,
            Optional<Challenge> requestedLevel,
            Set<RunFlag> flags) {
        this.loop = loop;
        this.state = state;
        this.view = view;
        this.runner = runner;
        this.flags = flags;
        this.context = view.context();
        this.progressFiles = Levels.progress(context);
        this.out = context.out();
        this.levelMenu = new LevelMenu(out, this::enterLevel);
        this.solutionViewer = new SolutionViewer(loop, state, view, runner);
        this.retention = new RunRetention(context.absoluteFolder().resolve("store"));

        Challenge firstLevel = requestedLevel.or(this::lastTriedLevel).orElse(Catalogue.levels().getFirst());
        this.seed = context.timeAndChance().newSeed();
        this.environment = SearchOptions.ofEnvironment(context);
        state.enterLevel(Exercise.of(context, firstLevel));
    }

    private Optional<Challenge> lastTriedLevel() {
        return Optional.ofNullable(progressFiles.read().last()).flatMap(Catalogue::named);
    }

    @Override
    public void onStart() {
        enterLevel(state.exercise.challenge());
    }

    private void enterLevel(Challenge challenge) {
        state.enterLevel(Exercise.of(context, challenge));

        loop.watch(state.exercise::filesToWatch);
        updateProgress(before -> before.withLast(challenge.level()));
        showStatement();
        testUnlessUntouched(Trigger.LEVEL_ENTERED);
    }

    private void testUnlessUntouched(Trigger trigger) {
        Exercise exercise = state.exercise;
        if (!exercise.isUntouched()) {
            startTest(trigger);
            return;
        }
        levelMenu.close();
        loop.cancelTasks();
        state.enterLevel(exercise); // earlier results are of other code
        view.onNotStarted();
        loop.submit(() -> runner.prepareFor(exercise.level()), _ -> {});
    }

    private void updateProgress(UnaryOperator<Progress> change) {
        progressFiles.update(change);
        state.progress = progressFiles.read();
    }

    @Override
    public void onSave(List<Path> files, String description) {
        List<Exercise> otherLevels =
                state.exercise.exercisesWithOtherFiles().stream()
                        .filter(other -> files.contains(other.file()))
                        .toList();
        List<Path> filesOfOtherLevels = otherLevels.stream().map(Exercise::file).toList();

        if (filesOfOtherLevels.containsAll(files)) {
            suggestOtherLevel(otherLevels);
        } else {
            view.clearAnswers();
            out.println("\n" + out.dim(description));
            testUnlessUntouched(Trigger.FILE_SAVED);
        }
    }

    /** Points to one of the levels whose file was saved, preferably one that is not passed yet. */
    private void suggestOtherLevel(List<Exercise> levels) {
        Set<String> passed = progressFiles.read().passed().keySet();
        Exercise suggested =
                levels.stream().filter(other -> !passed.contains(other.level())).findFirst().orElse(levels.getFirst());
        if (Files.exists(suggested.file())) { // a deletion also counts as a save
            view.clearAnswers();
            String format = "%s belongs to level %s. To go there, press l and type %<s.%n";
            out.printf(format, suggested.fileName(), suggested.level());
        }
    }

    /** Cancels whatever is running, and tests the current level's file in the background. */
    private void startTest(Trigger trigger) {
        levelMenu.close();
        loop.cancelTasks();

        // The logs of a level's first test would push its statement out of view.
        Set<RunFlag> testFlags = new HashSet<>(flags);
        if (trigger == Trigger.LEVEL_ENTERED) {
            testFlags.remove(RunFlag.LOG_STDERR);
        }
        boolean withDetails = trigger == Trigger.RERUN_KEY || testFlags.contains(RunFlag.LOG_STDERR);
        state.beginTest(trigger, withDetails);
        view.onTestBegan();

        Exercise tested = state.exercise; // the task runs on another thread, while a key may change the level
        loop.submit(() -> runTest(tested, testFlags), this::onTestResult);
    }

    /** Runs a test as a task of the loop, so that an error such as a missing file is reported as the test's error. */
    private FinishedTest runTest(Exercise tested, Set<RunFlag> testFlags) throws IOException, InterruptedException {
        TestSpec spec = environment.apply(tested.buildSpec(seed, testFlags));
        ResultPage.Invocation invocation =
                new ResultPage.Invocation(LocalDateTime.now(), tested.whyCommand().all(), Optional.empty());
        return runner.run(spec, invocation, update -> loop.report(() -> onUpdate(update)));
    }

    private void onUpdate(TestUpdate update) {
        state.apply(update);
        view.onUpdate(update);
    }

    private void onTestResult(FinishedTest test) {
        TestResult result = test.result();
        Exercise tested = state.exercise;
        if (result.isValid()) {
            // The pass makes a hint obsolete, and also a message such as "Pass level 3a first".
            view.clearAnswerToKey();
        }
        updateProgress(before -> before.withResult(tested.level(), context.shown(tested.file()), result));
        if (result.isValid() && result.store().isPresent()) {
            keepIfBest(result.store().get(), tested.level());
        }

        state.endTest(test);
        view.onTestEnded();
        if (result.isValid() && state.countedBytes() > 0) {
            Solution solution = tested.lesson().solution();
            if (!state.referenceResults.containsKey(solution)) {
                solutionViewer.measure(solution, view::onSolutionMeasured);
            }
        }
    }

    /** Protects a passing run from deletion, if it is the best one of its level. */
    private void keepIfBest(Path run, String level) {
        try {
            retention.markPassed(run, level);
        } catch (IOException e) {
            Page.builder().note("this run cannot be kept: " + Store.reason(e)).print(out);
        }
    }

    @Override
    public void onKey(char key) {
        boolean isHandledByView = view.handleKey(key);
        if (isHandledByView) {
            return;
        }
        boolean isHandledByMenu = levelMenu.handleKey(key);
        if (isHandledByMenu) {
            return;
        }

        solutionViewer.dropPendingComparison();
        switch (key) {
            case 'r' -> startTest(Trigger.RERUN_KEY);
            case 'h' -> showHint();
            case 'e' -> showEarlierHints();
            case 'w' -> showAllSteps();
            case 'p' -> showNodeLogs();
            case 't' -> {
                showStatement();
                view.prompt();
            }
            case 'l' -> showLevelMenu();
            case 'c' -> createStarterFile();
            case 'o' -> openReport();
            case 'n' -> enterNextLevel();
            case 's' -> revealSolution(SolutionViewer.Form.SIMPLEST);
            case 'f' -> revealSolution(SolutionViewer.Form.FULL);
            case 'd' -> revealSolution(SolutionViewer.Form.DIFF);
            case '?' -> showKeys();
            default -> {}
        }
    }

    private void showStatement() {
        Lesson lesson = Lesson.of(state.exercise.level());
        view.show(page -> page.println(lesson.shortStatement(page.columns())));
    }

    private void showKeys() {
        view.show(page -> page.print(KEYS));
        view.prompt();
    }

    private void createStarterFile() {
        Path file = context.resolve(state.exercise.fileName());
        try {
            NewCommand.create(context, file, state.exercise.challenge().workload(), NewCommand.Algorithm.ANY);
        } catch (IOException | UsageException e) {
            context.err().println(e.getMessage());
        }
    }

    private void openReport() {
        state.warningOnOutdatedResult().ifPresent(out::println);
        WatchLoop.openReport(context, state.lastResult());
    }

    private void showHint() {
        out.println();
        if (state.error.isPresent()) {
            String advice =
                    state.exercise.fileName()
                            + " could not be tested. Fix the first error, and save: the others often follow from it. "
                            + "Press r to see it again, or t for the task.";
            out.println(out.fitted(advice, /* indent= */ 0));
        } else {
            printAdviceAndNextHint();
        }
        view.prompt();
    }

    /** Prints advice on the first error of the last test, if that test failed, and then the level's next hint. */
    private void printAdviceAndNextHint() {
        HintPrinter hints = new HintPrinter(context);
        Optional<Explanation> failure =
                state.lastResult()
                        .filter(result -> !result.isValid())
                        .flatMap(result -> result.findings().errors().stream().findFirst());
        failure.ifPresent(hints::advice);

        boolean hasSkipped = hints.next(state.exercise.lesson(), progressFiles, failure);
        if (hasSkipped) {
            out.println("Your node is past the hints before this one. Press e to read them.");
        }
        state.progress = progressFiles.read();
        if (hasSeenAllHints()) {
            out.println("There are no more hints. Press s for our solution.");
        }
    }

    private void showEarlierHints() {
        out.println();
        new HintPrinter(context).earlier(state.exercise.lesson(), progressFiles.read());
        view.prompt();
    }

    private boolean hasSeenAllHints() {
        return progressFiles.read().hasSeenAllHints(state.exercise.lesson());
    }

    private void showAllSteps() {
        view.showAllSteps();
        view.prompt();
    }

    private void showNodeLogs() {
        state.warningOnOutdatedResult().ifPresent(out::println);
        Optional<Path> run = state.lastResult().flatMap(TestResult::store);
        if (run.isPresent()) {
            view.show(page -> printNodeLogs(page, run.get()));
        } else {
            out.println("There is no run yet.");
        }
        view.prompt();
    }

    /** Prints the first lines of those logs of a stored run that are not empty. */
    private void printNodeLogs(TerminalStream page, Path run) {
        List<String> nodes = state.exercise.challenge().test().settings().nodes();
        List<Path> logs =
                nodes.stream()
                        .map(node -> Store.nodeLog(run, node))
                        .filter(log -> log.toFile().length() > 0)
                        .limit(MAX_LOGS)
                        .toList();
        if (logs.isEmpty()) {
            page.println("The nodes printed nothing in the last run.");
            return;
        }

        int linesPerLog = MAX_LOG_LINES / logs.size();
        for (Path log : logs) {
            printFirstLines(page, log, linesPerLog);
        }
    }

    private void printFirstLines(TerminalStream page, Path log, int count) {
        page.println(page.dim("The first lines of " + context.shown(log)));
        try (Stream<String> lines = Files.lines(log)) {
            lines.limit(count).forEach(line -> page.println("  " + Printable.brief(HelperLine.stripTags(line))));
        } catch (IOException | UncheckedIOException e) {
            page.println("  It cannot be read: " + e.getMessage());
        }
    }

    private void showLevelMenu() {
        Progress current = progressFiles.read();
        view.show(page -> LevelMenu.print(page, state.exercise, current));
        levelMenu.open();
    }

    private void enterNextLevel() {
        if (state.passOfLevel().isPresent()) {
            state.exercise.challenge().next().ifPresentOrElse(this::enterLevel, () -> out.println(SavePage.LAST_LEVEL));
        } else {
            String level = state.exercise.level();
            out.println("Pass level " + level + " first. Press h for a hint, or l to choose another level.");
        }
    }

    /** Shows this project's solution, once the learner has passed the level or has seen all of its hints. */
    private void revealSolution(SolutionViewer.Form form) {
        if (state.passOfLevel().isPresent() || hasSeenAllHints()) {
            solutionViewer.show(state.exercise.lesson().solution(), form);
        } else {
            String level = state.exercise.level();
            out.println("Pass level " + level + " first, or read all of its hints. Press h for the next one.");
        }
    }

    @Override
    public void onError(Status status, String text) {
        if (state.isTesting) {
            state.endTestWithError(text);
            view.onTestEnded();
        } else {
            // The failed task was a run of our solution, which says nothing about the learner's file.
            out.println(out.bad(text));
        }
    }

    @Override
    public void onTaskEnded() {
        retention.prune(state.lastResult().flatMap(TestResult::store));
    }

    @Override
    public void onIdle() {
        view.prompt();
    }
}
