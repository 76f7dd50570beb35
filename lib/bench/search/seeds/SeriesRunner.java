package bench.search.seeds;

import module java.base;
import bench.base.TimeAndChance.Stopwatch;
import bench.base.TimeAndChance;
import bench.base.os.ShutdownHook;
import bench.check.Status;
import bench.search.SearchProgress;
import bench.search.pool.SeedPool;

/**
 * Drives a sweep or a soak: makes its runs on all workers of a pool, reports the progress, and has the result printed
 * exactly once, either at the end or when a signal such as Ctrl-C comes first.
 *
 * <p>Runs end out of order, but are counted in the order of their numbers. So the result does not depend on the speed
 * of the workers, even if the series stops at its first failure.
 */
public final class SeriesRunner implements AutoCloseable {

    /** How many runs may wait to be counted. With this many, one slow run does not leave the other workers idle. */
    private static final int MAX_UNCOUNTED_RUNS = 1_000;

    /**
     * How long a broken run waits before it is counted. Ctrl-C also reaches the workers and their nodes, and breaks
     * their runs. Within this time it reaches this JVM, too, which then counts no more runs.
     */
    private static final Duration SIGNAL_DELAY = Duration.ofMillis(500);

    private static final double NANOS_PER_SECOND = 1e9;

    private final SearchProgress progress;
    private final ShutdownHook signalHandler;
    private final TimeAndChance time;
    private final Stopwatch stopwatch;

    /** The runs that wait for a worker, in the order of their numbers. */
    private final BlockingQueue<Runnable> unstarted = new LinkedBlockingQueue<>();

    private final List<Tally> finishedPieces = new ArrayList<>();

    /** The counted runs of the piece that has not ended yet. */
    private final List<Tally> openRuns = new ArrayList<>();

    /** The run that was counted last; null before the first. */
    private Job lastCounted;

    private long ran;
    private int violations;

    /** Whether a run was not valid, even if it only had no verdict. */
    private boolean hasFailure;

    private boolean isOver;

    /**
     * What a series has found.
     *
     * @param pieces the sum of each piece. After an interrupt, the last one may lack runs
     * @param seconds how long the series took, in real time
     */
    public record Result(List<Tally> pieces, long ran, double seconds) {}

    /**
     * The runs to make of one series.
     *
     * @param command identifies the series in its results
     * @param onPiece gets the sum of each piece as soon as that has ended
     */
    public record Task(List<String> command, List<Seeds> pieces, AfterFailure afterFailure, Listener onPiece) {}

    public enum AfterFailure {
        STOP,
        KEEP_GOING
    }

    public interface Listener {
        void accept(Tally piece) throws IOException;
    }

    /** A run that has been handed to the pool. */
    private record Job(Task task, Seeds piece, Future<EndedRun> future) {}

    private record EndedRun(Tally result, Stopwatch sinceEnd) {}

    /** @param printOnSignal prints the result so far, if a signal comes before {@link #finish} */
    public SeriesRunner(TimeAndChance time, SearchProgress progress, Consumer<Result> printOnSignal) {
        this.time = time;
        this.stopwatch = time.startStopwatch();
        this.progress = progress;
        this.signalHandler = ShutdownHook.onSignal(() -> printOnce(() -> printOnSignal.accept(result())));
    }

    /** Makes the runs of a task, and waits for them. A soak calls this once for each level. */
    public void run(SeedPool pool, Task task) throws IOException, InterruptedException {
        Queue<Job> uncounted = new ArrayDeque<>();
        ExecutorService threads = new ThreadPoolExecutor(pool.size(), pool.size(), 0, TimeUnit.SECONDS, unstarted);
        try {
            for (Seeds piece : task.pieces) {
                for (PrimitiveIterator.OfLong numbers = piece.stream().iterator(); numbers.hasNext(); ) {
                    long number = numbers.nextLong();
                    Future<EndedRun> future = threads.submit(() -> makeRun(pool, task, number));
                    uncounted.add(new Job(task, piece, future));
                    countUntilAtMost(MAX_UNCOUNTED_RUNS, uncounted);
                    if (hasStopped(task)) {
                        return;
                    }
                }
            }
            countUntilAtMost(0, uncounted);
        } finally {
            unstarted.clear();
            threads.close(); // waits for the runs in flight, so that their workers can be used again
            ShutdownHook.haltIfEnding(); // after a signal, its handler prints the result
        }
    }

    /** Makes a run. In a soak, a failure gets the command that repeats it, because its number is not its seed. */
    private EndedRun makeRun(SeedPool pool, Task task, long number) throws IOException, InterruptedException {
        Tally result = pool.run(number);
        if (result.failures().isEmpty()) {
            return new EndedRun(result, time.startStopwatch());
        }

        if (task.afterFailure == AfterFailure.STOP) {
            unstarted.clear(); // all of them come after this run, so none would be counted
        }
        if (!Tally.isSweep(task.command)) {
            Tally.Failure failure = result.failures().getFirst();
            String command = failure.repeatCommand().orElseGet(() -> pool.series().repeatCommand(number));
            result = Tally.ofFailure(failure.repeatedBy(command), result.counts());
        }
        return new EndedRun(result, time.startStopwatch());
    }

    /** Counts the oldest runs as they end, until no more than this many are left, or the series has stopped. */
    private void countUntilAtMost(int left, Queue<Job> uncounted) throws IOException, InterruptedException {
        while (uncounted.size() > left && !hasStopped(uncounted.element().task)) {
            Job job = uncounted.remove();
            EndedRun run = await(job);
            if (run.result.worst().ending() == Status.BROKEN) {
                Thread.sleep(SIGNAL_DELAY.minus(run.sinceEnd.elapsed()));
            }
            ShutdownHook.haltIfEnding();
            count(job, run.result);
        }
    }

    private static EndedRun await(Job job) throws IOException, InterruptedException {
        try {
            return job.future.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException cause) {
                throw cause;
            }
            throw new IllegalStateException("a worker failed", e.getCause());
        }
    }

    private synchronized void count(Job job, Tally run) throws IOException {
        if (isOver) {
            return;
        }
        lastCounted = job;
        openRuns.add(run);
        ran++;
        hasFailure |= !run.failures().isEmpty();
        if (run.worst().ending().isFailure()) {
            violations++;
        }
        progress.update(ran, violations);

        if (openRuns.size() == job.piece.count()) {
            finishedPieces.add(sumOfOpenRuns());
            openRuns.clear();
            job.task.onPiece.accept(finishedPieces.getLast());
        }
    }

    private boolean hasStopped(Task task) {
        return task.afterFailure == AfterFailure.STOP && hasFailure;
    }

    private Tally sumOfOpenRuns() {
        return Tally.sum(lastCounted.task.command, lastCounted.piece, openRuns);
    }

    /** Returns what the counted runs have found. */
    public synchronized Result result() {
        List<Tally> pieces = new ArrayList<>(finishedPieces);
        if (!openRuns.isEmpty()) {
            pieces.add(sumOfOpenRuns());
        }
        return new Result(pieces, ran, stopwatch.elapsed().toNanos() / NANOS_PER_SECOND);
    }

    /** Ends the series by printing its result. A signal that comes meanwhile waits until all of it is printed. */
    public void finish(Runnable print) {
        ShutdownHook.haltIfEnding();
        printOnce(print);
    }

    private synchronized void printOnce(Runnable print) {
        if (!isOver) {
            isOver = true;
            print.run();
        }
    }

    @Override
    public void close() {
        signalHandler.close();
    }
}
