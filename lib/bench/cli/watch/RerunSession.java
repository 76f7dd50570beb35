package bench.cli.watch;

import module java.base;
import bench.base.Context;
import bench.base.term.Keys;
import bench.base.term.Pager;
import bench.base.text.Nouns;
import bench.check.Status;
import bench.cli.print.PagePrinter;
import bench.engine.sim.JavaStandIn;
import bench.engine.sim.StartScript;
import bench.node.LaunchSpec;
import bench.program.Program;
import bench.program.discover.WatchedFiles;

/** Implements {@code --watch}: runs one test again whenever one of its files is saved, and prints what has changed. */
public final class RerunSession implements WatchLoop.Session {

    /** The rows that the pager leaves free below a page, so that the page's top does not scroll out of the window. */
    private static final int ROWS_BELOW_PAGE = 2;

    private final Context context;
    private final Program program;
    private final Supplier<List<Path>> workloadFiles;
    private final Attempt attempt;
    private final WatchLoop loop;
    private final Pager pager;

    /** If the program is a shell script that only starts Java, the jars and classes that it starts. */
    private final List<Path> javaFilesOfScript;

    private long seed;

    /** The status of the latest attempt, which becomes the command's exit status. */
    private Status lastStatus = Status.BROKEN;

    /** The latest test that had a verdict. It is from an earlier attempt if the latest one had none. */
    private Optional<FinishedTest> lastVerdict = Optional.empty();

    /** Builds and tests the program once, and prints the test. */
    public interface Attempt {
        FinishedTest run(long seed) throws IOException, InterruptedException;
    }

    /**
     * @param workloadFiles returns the sources of the workload, which are watched like those of the program
     * @param seed the seed of all runs, until the user asks for the next one
     */
    public RerunSession(
            Context context, Program program, Supplier<List<Path>> workloadFiles, long seed, Attempt attempt) {
        this.context = context;
        this.program = program;
        this.workloadFiles = workloadFiles;
        this.javaFilesOfScript = javaFilesStartedBy(program, context);
        this.seed = seed;
        this.attempt = attempt;
        this.loop = new WatchLoop(context);
        this.pager = new Pager(context.out());
    }

    /** Runs the session until the user quits, and returns the status of the last run. */
    public Status run() throws InterruptedException {
        try (Keys keys = new Keys(context.in())) {
            loop.run(this, keys);
        }
        return lastStatus;
    }

    @Override
    public void onStart() {
        loop.watch(this::watchedFiles);
        rerun();
    }

    @Override
    public void onSave(List<Path> files, String description) {
        context.out().println("\n" + context.out().dim(description));
        rerun();
    }

    private void rerun() {
        long currentSeed = seed; // the task runs on another thread, while a key may change the field
        loop.cancelTasks();
        loop.submit(() -> attempt.run(currentSeed), this::onResult);
    }

    private void onResult(FinishedTest test) {
        lastStatus = test.result().ending();
        if (lastStatus.isJudged()) {
            if (lastVerdict.isPresent()) {
                Changes.inAnomaliesAndMetrics(lastVerdict.get().result(), test.result()).print(context.out());
            }
            lastVerdict = Optional.of(test);
        }
    }

    @Override
    public void onKey(char key) {
        switch (key) {
            case 'r' -> rerun();
            case 'n' -> {
                seed++;
                rerun();
            }
            case 'w' ->
                    pager.show(
                            out -> FinishedTest.allSteps(lastVerdict).print(out, PagePrinter.Medium.PAGER),
                            ROWS_BELOW_PAGE);
            case ' ' -> pager.printNextPage();
            case 'o' -> openReport();
            default -> {}
        }
    }

    private void openReport() {
        if (!lastStatus.isJudged() && lastVerdict.isPresent()) {
            context.out().println("This report is from an earlier run: the last one had no verdict.");
        }
        WatchLoop.openReport(context, lastVerdict.map(FinishedTest::result));
    }

    @Override
    public void onError(Status status, String text) {
        context.out().println(context.out().bad(text));
        lastStatus = status;
    }

    @Override
    public void onCancelled() {
        context.out().println(context.out().dim("stopped"));
    }

    @Override
    public void onIdle() {
        List<String> fileNames = watchedFiles().stream().map(file -> context.shown(file).toString()).toList();
        String prompt = "Watching %s. Keys: r rerun, n next seed (%d), w all steps, o report, q quit";
        context.out().println(prompt.formatted(Nouns.list(fileNames), seed + 1));
    }

    private List<Path> watchedFiles() {
        return Stream.of(WatchedFiles.of(program, context), javaFilesOfScript, workloadFiles.get())
                .flatMap(List::stream)
                .distinct()
                .toList();
    }

    /**
     * Returns the jars and classes of a shell script that does nothing but start Java. For any other script, they are
     * not watched: it may rebuild them in each run, which would trigger the next run.
     */
    private static List<Path> javaFilesStartedBy(Program program, Context context) {
        if (!(program instanceof Program.Executable)) {
            return List.of();
        }
        LaunchSpec launch = new LaunchSpec(program.words(), context.absoluteFolder(), context.environment());
        Optional<StartScript> script = JavaStandIn.examine(launch);
        if (script.isPresent() && script.get() instanceof StartScript.OnlyJava onlyJava) {
            return onlyJava.command().files();
        }
        return List.of();
    }
}
