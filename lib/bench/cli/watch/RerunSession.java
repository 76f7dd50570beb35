package bench.cli.watch;

import module java.base;
import bench.base.Context;
import bench.base.term.Keys;
import bench.base.term.Pager;
import bench.base.text.Nouns;
import bench.check.Status;
import bench.engine.sim.JavaStandIn;
import bench.engine.sim.StartScript;
import bench.node.LaunchSpec;
import bench.program.Program;
import bench.program.discover.WatchedFiles;
import bench.verify.TestResult;

/** {@code --watch}: runs one test again whenever one of its files is saved, and prints what has changed. */
public final class RerunSession implements WatchLoop.Session {

    private final Context context;
    private final Program program;
    private final Attempt attempt;
    private final WatchLoop loop;
    private final Pager pager;
    private final List<Path> startedClasses;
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
        this.startedClasses = classesStartedBy(program, context);
        this.seed = seed;
        this.attempt = attempt;
        this.loop = new WatchLoop(context);
        this.pager = new Pager(context.out());
    }

    /** Returns the status of the last run when the user quits. */
    public Status run() throws InterruptedException {
        try (Keys keys = new Keys(context.in())) {
            loop.run(this, keys);
        }
        return ending;
    }

    @Override
    public void onStart() {
        loop.watch(this::files);
        rerun();
    }

    @Override
    public void onSave(List<Path> files, String what) {
        context.out().println("\n" + context.out().dim(what));
        rerun();
    }

    private void rerun() {
        long current = seed;
        loop.cancelTasks();
        loop.submit(() -> attempt.run(current), this::conclude);
    }

    @Override
    public void onKey(char key) {
        if (key == 'r') {
            rerun();
        } else if (key == ' ') {
            pager.next();
        } else if (key == 'n') {
            seed++;
            rerun();
        } else if (key == 'w') {
            pager.show(out -> new CoursePrinter(out).allSteps(last), 2);
        } else if (key == 'o') {
            if (!ending.isJudged() && last.isPresent()) {
                context.out().println("This report is from an earlier run: the last one had no verdict.");
            }
            WatchLoop.openReport(context, last);
        }
    }

    @Override
    public void onError(Status status, String text) {
        context.out().println(context.out().bad(text));
        ending = status;
    }

    @Override
    public void onCancelled() {
        context.out().println(context.out().dim("stopped"));
    }

    @Override
    public void onIdle() {
        context.out()
                .println(
                        "Watching %s. Keys: r rerun, n next seed (%d), w all steps, o report, q quit"
                                .formatted(
                                        Nouns.list(
                                                files().stream().map(file -> context.shown(file).toString()).toList()),
                                        seed + 1));
    }

    private void conclude(TestResult result) {
        ending = result.ending();
        if (ending.isJudged()) {
            last.ifPresent(before -> ChangePrinter.print(context.out(), before, result));
            last = Optional.of(result);
        }
    }

    private List<Path> files() {
        return Stream.concat(WatchedFiles.of(program, context).stream(), startedClasses.stream()).distinct().toList();
    }

    /** The jars and classes of a shell script that only starts Java. Another script may build them in each run. */
    private static List<Path> classesStartedBy(Program program, Context context) {
        if (!(program instanceof Program.Executable)) {
            return List.of();
        }
        LaunchSpec launch = new LaunchSpec(program.words(), context.absoluteFolder(), context.environment());
        return JavaStandIn.examine(launch).orElse(null) instanceof StartScript.OnlyJava script
                ? script.command().files()
                : List.of();
    }
}
