package bench.cli.watch;

import module java.base;
import bench.base.Context;
import bench.base.text.Nouns;
import bench.check.Status;
import bench.program.Program;
import bench.program.discover.WatchedFiles;
import bench.verify.TestResult;

/** {@code --watch}: runs one test again whenever one of its files is saved, and prints what has changed. */
public final class RerunSession implements WatchLoop.Session {

    private final Context context;
    private final Program program;
    private final Attempt attempt;
    private final WatchLoop loop;
    private long seed;
    private Status ending = Status.BROKEN;
    private Optional<TestResult> last = Optional.empty();

    /** Builds and runs the program once. */
    public interface Attempt {
        TestResult run(long seed) throws IOException, InterruptedException;
    }

    /** @param seed the seed of all runs, until the user asks for the next one */
    public RerunSession(Context context, Program program, long seed, Attempt attempt) {
        this.context = context;
        this.program = program;
        this.seed = seed;
        this.attempt = attempt;
        this.loop = new WatchLoop(context, this);
    }

    /** Returns the status of the last run when the user quits. */
    public Status run() throws InterruptedException {
        loop.run();
        return ending;
    }

    @Override
    public void onStart() {
        loop.watch(this::files);
        onRerun();
    }

    @Override
    public void onRerun() {
        long current = seed;
        loop.cancelTasks();
        loop.submit(() -> attempt.run(current), this::conclude);
    }

    @Override
    public void onKey(char key) {
        if (key == 'n') {
            seed++;
            onRerun();
        } else if (key == 'w') {
            loop.showAllSteps(last);
        } else if (key == 'o') {
            if (!ending.isJudged() && last.isPresent()) {
                context.out().println("This report is of an earlier run: the last one had no verdict.");
            }
            loop.openReport(last);
        }
    }

    @Override
    public void onError(Status status) {
        ending = status;
    }

    @Override
    public void onCancelled() {
        context.out().println(context.out().dim("stopped"));
    }

    @Override
    public void onIdle() {
        context.out().println("Watching %s. Keys: r rerun, n next seed (%d), w all steps, o report, q quit".formatted(
                Nouns.list(files().stream().map(file -> context.shown(file).toString()).toList()), seed + 1));
    }

    private void conclude(TestResult result) {
        ending = result.ending();
        if (ending.isJudged()) {
            last.ifPresent(before -> ChangePrinter.print(context.out(), before, result));
            last = Optional.of(result);
        }
    }

    private List<Path> files() {
        return WatchedFiles.of(program, context);
    }
}
