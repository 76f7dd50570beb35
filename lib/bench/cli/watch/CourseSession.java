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
import bench.course.Solution;
import bench.engine.RunFlag;
import bench.program.BuildException;
import bench.run.storage.Store;
import bench.verify.TestResult;

/** The state of {@code maelstrom watch}: the current level, and what a save or a key does there. */
final class CourseSession implements WatchLoop.Session {

    private final Context context;
    private final Set<RunFlag> flags;
    private final CourseView view;
    private final WatchLoop loop;
    private final CoursePrinter printer;
    private final RunRetention retention;
    private final ProgressFiles progress;

    /** All tests use one seed, so that two results differ only because of the edit between them. */
    private final long seed;

    private Exercise exercise;
    private Optional<TestResult> last = Optional.empty();

    /** Whether the file could not be tested at all, so that the last result is of an earlier version. */
    private boolean hasError;

    private boolean isTesting;

    /** What has been typed of a level's number; empty unless the list of levels has asked for one. */
    private Optional<String> choice = Optional.empty();

    /** The solution that the last key has shown, until its metrics are printed. */
    private Optional<Solution> awaitingMetrics = Optional.empty();

    CourseSession(WatchLoop loop, CourseView view, Optional<Challenge> asked, Set<RunFlag> flags) {
        this.loop = loop;
        this.view = view;
        this.context = view.context();
        this.progress = Levels.progress(context);
        this.flags = flags;
        this.printer = new CoursePrinter(context.out());
        Challenge first =
                asked.or(() -> Optional.ofNullable(progress.read().last()).flatMap(Catalogue::named))
                        .orElse(Catalogue.levels().getFirst());
        this.retention = new RunRetention(context.absoluteFolder().resolve("store"));
        this.seed = first.test().seed();
        this.exercise = Exercise.of(context, first);
    }

    @Override
    public void onStart() {
        enter(exercise.challenge());
    }

    private void enter(Challenge challenge) {
        exercise = Exercise.of(context, challenge);
        last = Optional.empty();
        hasError = false;
        loop.watch(exercise::filesOfCourse);
        update(before -> before.withLast(challenge.level()));
        showStatement();
        test(Trigger.LEVEL);
    }

    private void update(UnaryOperator<Progress> change) {
        progress.update(change);
        view.setProgress(progress.read());
    }

    private void showStatement() {
        Exercise shown = exercise;
        view.show(out -> new CoursePrinter(out).statement(shown));
    }

    @Override
    public void onSave(List<Path> files, String what) {
        List<Exercise> others = exercise.withOtherFiles().stream().filter(each -> files.contains(each.file())).toList();
        if (!others.stream().map(Exercise::file).toList().containsAll(files)) {
            context.out().println("\n" + context.out().dim(what));
            test(Trigger.SAVE);
            return;
        }
        Set<String> passed = progress.read().passed().keySet();
        Exercise suggested =
                others.stream().filter(each -> !passed.contains(each.level())).findFirst().orElse(others.getFirst());
        if (Files.exists(suggested.file())) {
            view.clearAnswers();
            printer.otherLevel(suggested);
        }
    }

    private void test(Trigger trigger) {
        Exercise tested = exercise;
        isTesting = true;
        choice = Optional.empty();
        loop.cancelTasks();
        loop.submit(view.begin(tested, () -> tested.spec(seed, flags), trigger), result -> conclude(tested, result));
    }

    private void conclude(Exercise tested, TestResult result) {
        if (result.isValid()) { // after a failure, a hint or a refusal still holds
            view.dropAnswer();
        }
        update(before -> before.withResult(tested.level(), context.shown(tested.file()), result));
        if (result.isValid() && result.store().isPresent()) {
            try {
                retention.markPassed(result.store().get(), tested.level());
            } catch (IOException e) {
                context.out().println("Note        this run cannot be kept: " + Store.reason(e));
            }
        }
        view.end(result, last);
        last = Optional.of(result);
        hasError = false;
        isTesting = false;
    }

    @Override
    public void onKey(char key) {
        if (view.takes(key) || continueChoice(key)) {
            return;
        }
        awaitingMetrics = Optional.empty();
        switch (key) {
            case 'r' -> test(Trigger.KEY);
            case 'h' -> showHint();
            case 'w' -> showAllSteps();
            case 'p' -> showNodeLogs();
            case 't' -> {
                showStatement();
                view.prompt();
            }
            case 'l' -> {
                Progress now = progress.read();
                view.show(out -> new CoursePrinter(out).levels(exercise, now));
                choice = Optional.of("");
            }
            case 'c' -> createStarter();
            case 'o' -> {
                noteEarlierVersion();
                WatchLoop.openReport(context, last);
            }
            case 'n' -> enterNextLevel();
            case 's', 'f', 'd' -> reveal(key);
            case '?' -> {
                view.show(out -> new CoursePrinter(out).keys());
                view.prompt();
            }
            default -> {}
        }
    }

    private void createStarter() {
        try {
            NewCommand.create(context, context.resolve(exercise.fileName()), exercise.challenge().workload(), false);
        } catch (IOException | UsageException e) {
            context.err().println(e.getMessage());
        }
    }

    private void noteEarlierVersion() {
        if (hasError && last.isPresent()) {
            printer.earlierVersion(exercise.fileName());
        }
    }

    private void showHint() {
        context.out().println();
        if (hasError) {
            printer.fixErrorFirst(exercise);
        } else {
            HintPrinter hints = new HintPrinter(context);
            last.filter(result -> !result.isValid())
                    .flatMap(result -> result.findings().errors().stream().findFirst())
                    .ifPresent(hints::advice);
            hints.next(exercise.lesson(), progress);
            view.setProgress(progress.read());
            if (progress.read().hasSeenAllHints(exercise.lesson())) {
                printer.offerSolution();
            }
        }
        view.prompt();
    }

    private void showAllSteps() {
        view.showAllSteps();
        view.prompt();
    }

    private void showNodeLogs() {
        noteEarlierVersion();
        List<String> nodes = exercise.challenge().test().settings().nodes();
        last.flatMap(TestResult::store)
                .ifPresentOrElse(
                        run -> view.show(out -> new NodeLogPrinter(context.printingTo(out)).print(run, nodes)),
                        () -> context.out().println("There is no run yet."));
        view.prompt();
    }

    /** Returns false if the key is no part of a level's number. No number begins with another, so none needs Enter. */
    private boolean continueChoice(char key) {
        Optional<String> typed = choice.map(prefix -> prefix + Character.toLowerCase(key));
        List<Challenge> matches =
                Catalogue.levels().stream().filter(each -> typed.filter(each.level()::startsWith).isPresent()).toList();
        choice = matches.size() > 1 ? typed : Optional.empty();
        if (matches.size() == 1) {
            enter(matches.getFirst());
        } else if (choice.isPresent()) {
            printer.parts(matches);
        }
        return !matches.isEmpty();
    }

    private Optional<Progress.Pass> pass() {
        return Optional.ofNullable(progress.read().passed().get(exercise.level()));
    }

    private void enterNextLevel() {
        if (pass().isPresent()) {
            exercise.next().ifPresentOrElse(this::enter, printer::noNextLevel);
        } else {
            printer.passFirst(exercise);
        }
    }

    /** Reads our solution on the loop's thread, because a task would wait for the run before it. */
    private void reveal(char key) {
        if (pass().isEmpty() && !progress.read().hasSeenAllHints(exercise.lesson())) {
            printer.solutionIsLocked(exercise);
            return;
        }
        Solution solution = exercise.lesson().solution();
        try {
            if (key == 's') {
                showSolution(solution);
            } else if (key == 'f' && solution.full().isPresent()) {
                showSolution(solution.full().get());
            } else if (key == 'd' && solution.buildsOn().isPresent()) {
                showChanges(solution, solution.buildsOn().get());
            } else {
                printer.onlyOneSolution();
            }
        } catch (IOException | BuildException e) {
            context.out().println(context.out().bad("Our solution cannot be read: " + e.getMessage()));
        }
    }

    private void showSolution(Solution solution) throws IOException {
        String source = solution.source(context);
        view.show(out -> new CoursePrinter(out).solution(solution, source));
        printer.otherSolutions(solution);
        pass().ifPresentOrElse(own -> compare(own, solution), view::prompt);
    }

    private void compare(Progress.Pass own, Solution solution) {
        awaitingMetrics = Optional.of(solution);
        loop.submit(
                () -> view.runner().measure(solution),
                ours -> {
                    if (awaitingMetrics.equals(Optional.of(solution))) {
                        awaitingMetrics = Optional.empty();
                        printer.comparison(own, ours.test());
                    }
                });
    }

    private void showChanges(Solution solution, String earlierLevel) throws IOException {
        List<String> diff = solution.changesSince(Solution.of(earlierLevel), context);
        view.show(out -> new CoursePrinter(out).changes(earlierLevel, diff));
        view.prompt();
    }

    /** Only the test's own error says something about the participant's file. */
    @Override
    public void onError(Status status, String text) {
        if (isTesting) {
            hasError = true;
            isTesting = false;
            view.showError(text);
        } else {
            context.out().println(context.out().bad(text));
        }
    }

    @Override
    public void onTaskEnded() {
        retention.prune(last.flatMap(TestResult::store));
    }

    @Override
    public void onIdle() {
        view.prompt();
    }
}
