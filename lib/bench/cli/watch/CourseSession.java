package bench.cli.watch;

import module java.base;
import bench.base.Context;
import bench.base.UsageException;
import bench.check.Status;
import bench.cli.course.HintPrinter;
import bench.cli.course.Levels;
import bench.cli.course.NewCommand;
import bench.cli.watch.CourseView.Trigger;
import bench.course.Catalogue;
import bench.course.Catalogue.Challenge;
import bench.course.Progress;
import bench.course.ProgressFiles;
import bench.course.RunRetention;
import bench.engine.RunFlag;
import bench.run.storage.Store;
import bench.verify.TestResult;

/**
 * The controller of {@code maelstrom watch}. It knows the learner's current level, and decides what a save or a key
 * does there. A {@link CourseView} shows the results.
 *
 * <p>All methods run on the thread of the {@link WatchLoop}. Tests run in the background, as tasks of that loop.
 */
final class CourseSession implements WatchLoop.Session {

    private final Context context;
    private final Set<RunFlag> flags;
    private final CourseView view;
    private final WatchLoop loop;
    private final CoursePrinter printer;
    private final LevelMenu levelMenu;
    private final SolutionViewer solutionViewer;
    private final RunRetention retention;
    private final ProgressFiles progressFiles;

    /** All tests use one seed, so that two results differ only because of the edit between them. */
    private final long seed;

    /** The current level and its file. */
    private Exercise exercise;

    /** The latest result at the current level. */
    private Optional<TestResult> lastResult = Optional.empty();

    /** Whether the latest save could not be tested at all, so that {@link #lastResult} is of an earlier version. */
    private boolean isUntestable;

    /** Whether a test of the learner's file is running. A run of our solution does not count. */
    private boolean isTesting;

    /** @param requestedLevel the level to begin with; empty to continue where the learner has stopped */
    CourseSession(WatchLoop loop, CourseView view, Optional<Challenge> requestedLevel, Set<RunFlag> flags) {
        this.loop = loop;
        this.view = view;
        this.flags = flags;
        this.context = view.context();
        this.progressFiles = Levels.progress(context);
        this.printer = new CoursePrinter(context.out());
        this.levelMenu = new LevelMenu(printer, this::enterLevel);
        this.solutionViewer = new SolutionViewer(loop, view, this::passOfCurrentLevel);
        this.retention = new RunRetention(context.absoluteFolder().resolve("store"));

        Challenge firstLevel = requestedLevel.or(this::lastTriedLevel).orElse(Catalogue.levels().getFirst());
        this.seed = firstLevel.test().seed();
        this.exercise = Exercise.of(context, firstLevel);
    }

    private Optional<Challenge> lastTriedLevel() {
        return Optional.ofNullable(progressFiles.read().last()).flatMap(Catalogue::named);
    }

    @Override
    public void onStart() {
        enterLevel(exercise.challenge());
    }

    private void enterLevel(Challenge challenge) {
        exercise = Exercise.of(context, challenge);
        lastResult = Optional.empty();
        isUntestable = false;

        loop.watch(exercise::filesToWatch);
        updateProgress(before -> before.withLast(challenge.level()));
        showStatement();
        startTest(Trigger.LEVEL_ENTERED);
    }

    private void updateProgress(UnaryOperator<Progress> change) {
        progressFiles.update(change);
        view.setProgress(progressFiles.read());
    }

    @Override
    public void onSave(List<Path> files, String description) {
        List<Exercise> otherLevels =
                exercise.exercisesWithOtherFiles().stream().filter(other -> files.contains(other.file())).toList();
        List<Path> filesOfOtherLevels = otherLevels.stream().map(Exercise::file).toList();

        if (filesOfOtherLevels.containsAll(files)) {
            suggestOtherLevel(otherLevels);
        } else {
            context.out().println("\n" + context.out().dim(description));
            startTest(Trigger.FILE_SAVED);
        }
    }

    /** Points to one of the levels whose file was saved, preferably one that is not passed yet. */
    private void suggestOtherLevel(List<Exercise> levels) {
        Set<String> passed = progressFiles.read().passed().keySet();
        Exercise suggested =
                levels.stream().filter(other -> !passed.contains(other.level())).findFirst().orElse(levels.getFirst());
        if (Files.exists(suggested.file())) { // a deletion also counts as a save
            view.clearAnswers();
            printer.printFileOfOtherLevel(suggested);
        }
    }

    /** Cancels whatever is running, and tests the current level's file in the background. */
    private void startTest(Trigger trigger) {
        Exercise tested = exercise;
        isTesting = true;
        levelMenu.close();

        loop.cancelTasks();
        Callable<TestResult> test = view.beginTest(tested, () -> tested.buildSpec(seed, flags), trigger);
        loop.submit(test, result -> onTestResult(tested, result));
    }

    private void onTestResult(Exercise tested, TestResult result) {
        if (result.isValid()) {
            // The pass makes a hint obsolete, and also a message such as "Pass level 3a first".
            view.clearAnswerToKey();
        }
        updateProgress(before -> before.withResult(tested.level(), context.shown(tested.file()), result));
        if (result.isValid() && result.store().isPresent()) {
            keepIfBest(result.store().get(), tested.level());
        }

        view.endTest(result, lastResult);
        lastResult = Optional.of(result);
        isUntestable = false;
        isTesting = false;
    }

    /** Protects a passing run from deletion, if it is the best one of its level. */
    private void keepIfBest(Path run, String level) {
        try {
            retention.markPassed(run, level);
        } catch (IOException e) {
            context.out().println("Note        this run cannot be kept: " + Store.reason(e));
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
        Exercise shown = exercise; // the view may print the page again after the level has changed
        view.show(out -> new CoursePrinter(out).printStatement(shown));
    }

    private void showKeys() {
        view.show(out -> new CoursePrinter(out).printKeys());
        view.prompt();
    }

    private void createStarterFile() {
        Path file = context.resolve(exercise.fileName());
        boolean isRaft = false;
        try {
            NewCommand.create(context, file, exercise.challenge().workload(), isRaft);
        } catch (IOException | UsageException e) {
            context.err().println(e.getMessage());
        }
    }

    private void openReport() {
        warnIfResultIsOutdated();
        WatchLoop.openReport(context, lastResult);
    }

    private void warnIfResultIsOutdated() {
        if (isUntestable && lastResult.isPresent()) {
            printer.printResultOutdated(exercise.fileName());
        }
    }

    private void showHint() {
        context.out().println();
        if (isUntestable) {
            printer.printFixErrorFirst(exercise);
        } else {
            printAdviceAndNextHint();
        }
        view.prompt();
    }

    /** Prints advice on the first error of the last test, if that test failed, and then the level's next hint. */
    private void printAdviceAndNextHint() {
        HintPrinter hints = new HintPrinter(context);
        if (lastResult.isPresent() && !lastResult.get().isValid()) {
            lastResult.get().findings().errors().stream().findFirst().ifPresent(hints::advice);
        }

        hints.next(exercise.lesson(), progressFiles);
        view.setProgress(progressFiles.read());
        if (hasSeenAllHints()) {
            printer.offerSolution();
        }
    }

    private boolean hasSeenAllHints() {
        return progressFiles.read().hasSeenAllHints(exercise.lesson());
    }

    private void showAllSteps() {
        view.showAllSteps();
        view.prompt();
    }

    private void showNodeLogs() {
        warnIfResultIsOutdated();
        List<String> nodes = exercise.challenge().test().settings().nodes();
        Optional<Path> run = lastResult.flatMap(TestResult::store);
        if (run.isPresent()) {
            view.show(out -> new NodeLogPrinter(context.withStdout(out)).print(run.get(), nodes));
        } else {
            context.out().println("There is no run yet.");
        }
        view.prompt();
    }

    private void showLevelMenu() {
        Progress current = progressFiles.read();
        view.show(out -> new CoursePrinter(out).printLevelMenu(exercise, current));
        levelMenu.open();
    }

    /** Returns the learner's latest pass of the current level, which may be from an earlier session. */
    private Optional<Progress.Pass> passOfCurrentLevel() {
        return Optional.ofNullable(progressFiles.read().passed().get(exercise.level()));
    }

    private void enterNextLevel() {
        if (passOfCurrentLevel().isPresent()) {
            exercise.nextLevel().ifPresentOrElse(this::enterLevel, printer::printNoNextLevel);
        } else {
            printer.printNextLevelLocked(exercise);
        }
    }

    /** Shows this project's solution, once the learner has passed the level or has seen all of its hints. */
    private void revealSolution(SolutionViewer.Form form) {
        if (passOfCurrentLevel().isPresent() || hasSeenAllHints()) {
            solutionViewer.show(exercise.lesson().solution(), form);
        } else {
            printer.printSolutionLocked(exercise);
        }
    }

    @Override
    public void onError(Status status, String text) {
        if (isTesting) {
            isUntestable = true;
            isTesting = false;
            view.showError(text);
        } else {
            // The failed task was a run of our solution, which says nothing about the learner's file.
            context.out().println(context.out().bad(text));
        }
    }

    @Override
    public void onTaskEnded() {
        retention.prune(lastResult.flatMap(TestResult::store));
    }

    @Override
    public void onIdle() {
        view.prompt();
    }
}
