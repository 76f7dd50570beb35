package bench.cli.watch;

import module java.base;
import bench.base.ActivityListener;
import bench.base.Context;
import bench.base.os.CommandLauncher;
import bench.base.term.Keys;
import bench.base.term.Screen;
import bench.base.term.TerminalStream;
import bench.base.text.Printable;
import bench.cli.course.HintPrinter;
import bench.cli.print.FindingPrinter;
import bench.cli.print.Summary;
import bench.cli.watch.ScreenJob.Account;
import bench.course.Catalogue;
import bench.course.Catalogue.Challenge;
import bench.course.Lesson;
import bench.course.Progress;
import bench.course.Solution;
import bench.finding.Finding;
import bench.report.explain.trace.print.LastScreen;
import bench.search.pool.WorkerMessage;
import bench.verify.TestResult;
import bench.verify.TestSpec;

/** Shows a course on a {@link Screen}: the state of the last save, one page, and the keys that matter now. */
final class ScreenView implements CourseView {

    private final Screen screen;
    private final WatchLoop loop;
    private final Context context;
    private final WatchRunner runner;

    /** The bytes per operation of our solutions. */
    private final Map<Solution, Double> referenceBytes = new ConcurrentHashMap<>();

    /** Short answers stand above the page until the next key or save. */
    private final ByteArrayOutputStream answers = new ByteArrayOutputStream();

    private Exercise exercise;
    private Trigger trigger;
    private Progress progress;
    private State state = State.TESTING;
    private String activity = "";
    private Account account;

    /** What the last save has given so far, and what the reader has put in its place. */
    private Screen.Page ofSave = _ -> {};

    private Optional<Screen.Page> chosen = Optional.empty();
    private Screen.Page lastResult = _ -> {};
    private boolean showsAllSteps;

    /** Whether the screen has yet to go to the failing step. */
    private boolean isFailureNew;

    private boolean hasAnsweredKey;

    private enum State {
        TESTING,
        PASSES,
        FAILS,
        NO_VERDICT,
        UNTESTABLE
    }

    ScreenView(Context terminal, CommandLauncher launcher, Keys keys, WatchLoop loop) {
        this.loop = loop;
        this.screen = new Screen(terminal.out(), keys);
        this.context = terminal.printingAllTo(terminal.out().redirectedTo(answers)).with(ActivityListener.NONE);
        this.runner = new WatchRunner(context, launcher);
        loop.afterEachEvent(this::draw);
    }

    @Override
    public Context context() {
        return context;
    }

    @Override
    public WatchRunner runner() {
        return runner;
    }

    @Override
    public Callable<TestResult> begin(Exercise tested, Callable<TestSpec> spec, Trigger why) {
        if (why != Trigger.LEVEL) {
            answers.reset();
            chosen = Optional.empty();
        }
        ofSave =
                why == Trigger.KEY && state == State.PASSES
                        ? pageOf(account)
                        : out -> new CoursePrinter(out).testing(tested.fileName());
        exercise = tested;
        trigger = why;
        state = State.TESTING;
        activity = "building " + tested.fileName();
        showsAllSteps = false;
        hasAnsweredKey = false;
        return () -> runner.run(new ScreenJob(spec.call(), screen.size()), update -> loop.report(() -> take(update)));
    }

    private void take(WorkerMessage.Update update) {
        if (update instanceof ScreenJob.Status(String text)) {
            activity = text;
        } else if (update instanceof ScreenJob.OverLimit(String text)) {
            ofSave = out -> printLines(text, out);
            lastResult = ofSave;
        } else if (update instanceof Account last) {
            account = last;
        }
    }

    private Screen.Page pageOf(Account shown) {
        return out -> {
            FindingPrinter printer = new FindingPrinter(out, FindingPrinter.Medium.SCREEN);
            if (showsAllSteps) {
                printer.printWhole(shown.findings());
            } else {
                printer.print(shown.findings());
            }
            printLines(shown.text(), out);
        };
    }

    private static void printLines(String text, TerminalStream out) {
        text.lines().forEach(line -> out.println(line.startsWith("✗") ? out.bad(line) : line));
    }

    @Override
    public void end(TestResult result, Optional<TestResult> before) {
        Screen.Page whole = pageOf(account);
        isFailureNew = !result.isValid();
        if (!result.isValid()) {
            conclude(
                    result.ending().isFailure() ? State.FAILS : State.NO_VERDICT,
                    whole.then(out -> before.ifPresent(earlier -> ChangePrinter.printMetrics(out, earlier, result))));
            return;
        }
        Exercise tested = exercise;
        Lesson lesson = tested.lesson();
        Solution solution = lesson.solution();
        double bytes = tested.countsBytes() ? account.bytesPerOperation() : 0;
        Screen.Page summary =
                out -> {
                    new CoursePrinter(out).passed(tested, result);
                    new CoursePrinter(out).warnings(result.findings());
                    new CoursePrinter(out).cost(result.figures(), bytes, referenceBytes.get(solution));
                    new CoursePrinter(out).earlierCosts(tested.level(), progress);
                    before.ifPresent(earlier -> ChangePrinter.printMetrics(out, earlier, result));
                    new CoursePrinter(out).raftNote(result.findings());
                    new Summary(context.printingTo(out)).unchecked(result.findings());
                    result.findings().with(Finding.Kind.FALLBACK).forEach(new FindingPrinter(out)::printAlone);
                    new HintPrinter(context.printingTo(out)).pointToGuide(lesson);
                    new CoursePrinter(out).next(tested);
                    out.println();
                };
        conclude(State.PASSES, trigger == Trigger.KEY ? summary.then(whole) : summary);
        if (trigger == Trigger.LEVEL && screen.isAtTop()) {
            chosen = chosen.map(summary::then);
        }
        if (bytes > 0 && !referenceBytes.containsKey(solution)) {
            loop.submit(() -> runner.measure(solution), ours -> referenceBytes.put(solution, ours.bytesPerOperation()));
        }
    }

    @Override
    public void showError(String text) {
        conclude(State.UNTESTABLE, out -> out.println(Printable.lines(text)));
    }

    private void conclude(State verdict, Screen.Page page) {
        state = verdict;
        ofSave = page;
        lastResult = page;
    }

    @Override
    public void show(Screen.Page page) {
        chosen = Optional.of(page);
    }

    @Override
    public void showAllSteps() {
        showsAllSteps = true;
        isFailureNew = true;
        chosen = Optional.empty();
    }

    @Override
    public boolean takes(char key) {
        if (screen.scroll(key)) {
            return true;
        }
        answers.reset();
        hasAnsweredKey = true;
        if (key == Keys.ESCAPE) {
            chosen = Optional.empty();
        }
        return false;
    }

    @Override
    public void dropAnswer() {
        if (hasAnsweredKey) {
            answers.reset();
        }
    }

    @Override
    public void clearAnswers() {
        answers.reset();
        hasAnsweredKey = false;
    }

    @Override
    public void setProgress(Progress now) {
        progress = now;
    }

    private void draw() {
        String answer = answers.toString(StandardCharsets.UTF_8).strip();
        Screen.Page above = out -> out.println(answer + "\n");
        screen.show(above.then(chosen.orElse(ofSave)));
        if (isFailureNew && chosen.isEmpty()) {
            screen.scrollTo(LastScreen::openingRow);
            isFailureNew = false;
        }
        screen.setBars(topLine(), keys() + "  q quit  ? keys");
        String ending =
                "Level %s: %s"
                        .formatted(
                                exercise.level(),
                                state != State.TESTING
                                        ? describeState()
                                        : "the last save has no verdict yet (" + activity + ")");
        screen.leaveBehind(lastResult.then(out -> out.println("\n" + ending)));
    }

    /** The count of levels makes room for a long state. The only task besides a test is a run of our solution. */
    private String topLine() {
        List<Challenge> course = exercise.challenge().isFlyIos() ? Catalogue.challenges() : Catalogue.levels();
        long done = course.stream().map(Challenge::level).filter(progress.passed()::containsKey).count();
        String now = describeState();
        if (loop.hasTask()) {
            now = loop.secondsOfTask() + " s │ " + (state == State.TESTING ? "" : "running our solution │ ") + now;
        }
        String whole = "Level %s │ %d/%d done │ %s".formatted(exercise.level(), done, course.size(), now);
        return screen.fitsInBar(whole) ? whole : "Level %s │ %s".formatted(exercise.level(), now);
    }

    private String describeState() {
        String file = exercise.fileName();
        boolean wasPassed = progress.passed().containsKey(exercise.level());
        return switch (state) {
            case TESTING -> activity;
            case PASSES -> "✓ " + file + " passes";
            case FAILS ->
                    "✗ "
                            + file
                            + " fails"
                            + (wasPassed
                                    ? " now; an earlier save passed"
                                    : trigger == Trigger.LEVEL ? "; edit it and save" : "");
            case NO_VERDICT -> "? the test of " + file + " has no verdict";
            case UNTESTABLE -> "✗ " + file + " cannot be tested";
        };
    }

    private String keys() {
        if (state == State.PASSES) {
            return "n next  s solution  r details  " + (chosen.isPresent() ? "w result" : "l levels");
        }
        return (chosen.isPresent() ? "w result" : "o report")
                + "  h hint  t task  "
                + (progress.hasSeenAllHints(exercise.lesson()) ? "s solution" : "l levels");
    }

    @Override
    public void close() {
        try (runner) {
            screen.close();
        }
    }
}
