package bench.cli.watch;

import module java.base;
import bench.base.Context;
import bench.base.UsageException;
import bench.base.io.LenientText;
import bench.base.os.Browser;
import bench.base.os.ShutdownHook;
import bench.base.term.Stty;
import bench.base.term.TerminalStream;
import bench.base.text.Nouns;
import bench.check.Status;
import bench.program.BuildException;
import bench.program.Program;
import bench.program.discover.WatchedFiles;
import bench.run.result.Figures;
import bench.verify.TestResult;

/**
 * {@code --watch}: runs a test again whenever one of its files is saved, or a key asks for it, until somebody quits.
 * Prints what changed since the run before.
 */
public final class WatchLoop {

    private static final int MOST_WAITING = 100;

    private final Program program;
    private final Attempt attempt;
    private final Context context;
    private final TerminalStream out;
    /** What has happened, as what to do about it. */
    private final BlockingQueue<Runnable> events = new LinkedBlockingQueue<>();
    private long seed;
    private Thread run;
    private boolean again;
    private boolean quits;
    private volatile Status ending = Status.BROKEN;
    private volatile TestResult last;

    /** Builds and runs the program once. */
    public interface Attempt {
        TestResult run(long seed) throws IOException, InterruptedException;
    }

    /** @param seed of the first run, and of the others until somebody asks for the next one */
    public WatchLoop(Context context, Program program, long seed, Attempt attempt) {
        this.context = context;
        this.out = context.out();
        this.program = program;
        this.seed = seed;
        this.attempt = attempt;
    }

    /** Returns when somebody quits: how the last run ended. */
    public Status run() throws InterruptedException {
        SavedFiles files = new SavedFiles(this::files);
        Thread watcher = Thread.ofPlatform().daemon().name("saved-files").start(() -> watch(files));
        try (Keys _ = new Keys(context.in(), this::press)) {
            start();
            while (!quits) {
                events.take().run();
            }
            return ending;
        } finally {
            watcher.interrupt();
        }
    }

    private List<Path> files() {
        return WatchedFiles.of(program, context);
    }

    private void watch(SavedFiles files) {
        try {
            while (true) {
                String saved = files.await().stream().map(file -> file.getFileName().toString())
                        .collect(Collectors.joining(", "));
                events.add(() -> {
                    out.println("\n" + out.dim(saved + " saved"));
                    restart();
                });
            }
        } catch (InterruptedException e) {
            // The loop is over.
        }
    }

    /** Drops keys that come faster than anybody can type, from a pipe. */
    private void press(char key) {
        if (events.size() < MOST_WAITING) {
            events.add(() -> obey(key));
        }
    }

    private void obey(char key) {
        switch (key) {
            case 'r' -> restart();
            case 'n' -> {
                seed++;
                restart();
            }
            case 'o' -> openReport();
            case 'q' -> quits = true;
            default -> { }
        }
    }

    private void openReport() {
        Optional.ofNullable(last).flatMap(TestResult::report).ifPresentOrElse(
                report -> Browser.open(context, report.toUri().toString()),
                () -> out.println("There is no report yet."));
    }

    /** Stops a run that has not ended, because it tests files that have changed since. */
    private void restart() {
        if (run == null) {
            start();
        } else {
            again = true;
            run.interrupt();
        }
    }

    private void start() {
        again = false;
        long current = seed;
        run = Thread.ofPlatform().daemon().name("run").start(() -> {
            try {
                test(current);
            } finally {
                events.add(this::end);
            }
        });
    }

    private void end() {
        run = null;
        if (again) {
            start();
        } else {
            out.println("Watching %s. Keys: r rerun, n next seed (%d), o open the report, q quit".formatted(
                    Nouns.list(files().stream().map(file -> context.shown(file).toString()).toList()), seed + 1));
        }
    }

    /** Runs the test once and prints how it went. An interrupt ends it. */
    private void test(long seed) {
        try {
            TestResult result = attempt.run(seed);
            ending = result.ending();
            if (ending.isJudged()) { // a run that broke has no figures
                if (last != null) {
                    String changes = changes(last, result);
                    out.println("Changed     " + (changes.isEmpty() ? "nothing" : changes));
                }
                last = result;
            }
        } catch (Exception e) {
            boolean isStopped = e instanceof CancellationException || e instanceof InterruptedException
                    || Thread.currentThread().isInterrupted(); // that also fails what was being read, written or built
            boolean isRefused = e instanceof BuildException || e instanceof UsageException
                    || e instanceof LenientText.Unreadable;
            ending = isStopped ? ending : isRefused ? Status.REFUSED : Status.BROKEN;
            out.println(isStopped ? out.dim("stopped") : isRefused ? out.bad(context.shown(e.getMessage()))
                    : "The bench itself failed: " + e);
        }
    }

    /** Such as {@code lost: 36 → 0; messages 4 → 1.1 an operation}; empty if the figures are the same. */
    private static String changes(TestResult before, TestResult after) {
        List<String> parts = new ArrayList<>();
        TreeSet<String> anomalies = new TreeSet<>(before.cases().keySet());
        anomalies.addAll(after.cases().keySet());
        anomalies.forEach(anomaly -> note(parts, anomaly + ":", before.cases().getOrDefault(anomaly, 0).doubleValue(),
                after.cases().getOrDefault(anomaly, 0).doubleValue(), ""));
        Figures old = before.figures();
        Figures now = after.figures();
        note(parts, "messages", old.msgsPerOp(), now.msgsPerOp(), " per operation");
        note(parts, "median latency", old.medianMillis(), now.medianMillis(), " ms");
        note(parts, "largest latency", old.maxMillis(), now.maxMillis(), " ms");
        note(parts, "succeeded", percent(old.okFraction()), percent(now.okFraction()), " % of operations");
        return String.join("; ", parts);
    }

    private static Double percent(Double fraction) {
        return fraction == null ? null : 100 * fraction;
    }

    private static void note(List<String> parts, String name, Double before, Double after, String unit) {
        if (before != null && after != null && !Figures.digits(before).equals(Figures.digits(after))) {
            parts.add("%s %s → %s%s".formatted(name, Figures.digits(before), Figures.digits(after), unit));
        }
    }

    /**
     * Keys as they are pressed, without Enter. While this is open, the terminal hands over each key and does not show
     * it; afterwards it is as it was before, however the process ends. Where the input is no terminal, its bytes are
     * the keys.
     */
    private static final class Keys implements AutoCloseable {

        /** Those of the terminal before; empty if the input is no terminal. Ctrl-C stays what it is. */
        private final String modes = Stty.run("-g");
        private final ShutdownHook restorer = ShutdownHook.of(this::restore);
        private boolean isRestored;

        /** @param listener is told each key, on a thread of its own */
        Keys(InputStream in, Consumer<Character> listener) {
            takeOver();
            Thread.ofPlatform().daemon().name("keys").start(() -> read(in, listener));
        }

        private static void read(InputStream in, Consumer<Character> listener) {
            try {
                for (int key = in.read(); key >= 0; key = in.read()) {
                    listener.accept((char) key);
                }
            } catch (IOException e) {
                // The terminal is gone: from now on only files are watched.
            }
        }

        @Override
        public void close() {
            restore();
            restorer.close();
        }

        private synchronized void takeOver() {
            if (!modes.isEmpty() && !isRestored) {
                Stty.run("-icanon -echo min 1 time 0");
            }
        }

        private synchronized void restore() {
            isRestored = true;
            if (!modes.isEmpty()) {
                Stty.run(modes);
            }
        }
    }
}
