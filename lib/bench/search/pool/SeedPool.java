package bench.search.pool;

import module java.base;
import bench.base.Context;
import bench.base.os.CommandLauncher;
import bench.run.result.Reason;
import bench.search.seeds.Seeds;
import bench.search.seeds.Series;
import bench.search.seeds.Tally;
import tools.jackson.databind.json.JsonMapper;

/**
 * Makes the numbered runs of {@code --seeds} or of a soak in parallel, in {@link Worker} processes.
 *
 * <p>A simulation uses one core, so there is one worker for each core. The runs come in <i>pieces</i>, which are ranges
 * of run numbers, and each worker takes the next piece as soon as it is free. A {@link Tally} is the result of one run,
 * or the sum of several.
 */
public final class SeedPool implements AutoCloseable {

    /** The environment variable that gives each worker its number, from 0. */
    public static final String WORKER_NUMBER = "MAELSTROM_WORKER";

    /** At most this many failing runs are stored, because each must be repeated for that, and takes disk space. */
    private static final int MAX_STORED_FAILURES = 20;

    private final NodeProgram program;
    private final Series series;
    private final List<Worker> workers;

    /** The exception that a thread of this pool has thrown, or null if none has. No piece begins after it. */
    private volatile Throwable error;

    /** The one-time check of the series that has failed, or null if none has. Its failure counts for the first run. */
    private volatile Series.Run failedCheck;

    /** Receives results. The threads of all workers call it concurrently. */
    public interface Listener {
        void hear(Tally result) throws IOException;
    }

    /**
     * Asks a worker process to make one run. The answer is a {@link Tally}, or a {@link Stored} if the run is to be
     * stored.
     *
     * @param run the run's number in its series, which is not always its seed
     */
    public record SeedJob(
            NodeProgram program, long run, PortableOptions test, Series.Origin origin, boolean isToBeStored)
            implements WorkerMessage.Job {}

    /** A run that a worker has stored in a folder, with its verdict. */
    public record Stored(Path folder, Reason reason) {

        /** Returns the form in which a worker sends this answer: a JSON array of the folder and the verdict. */
        public String toLine() {
            return JsonMapper.shared().writeValueAsString(List.of(folder.toString(), reason.toString()));
        }

        private static Stored parse(String line) {
            String[] fields = JsonMapper.shared().readValue(line, String[].class);
            return new Stored(Path.of(fields[0]), Reason.parse(fields[1]));
        }
    }

    /**
     * Creates the pool. A worker's process starts with its first run.
     *
     * @param onOutput gets what the processes print
     */
    public SeedPool(
            Context context,
            CommandLauncher launcher,
            Consumer<WorkerMessage.Output> onOutput,
            NodeProgram program,
            Series series) {
        this.program = program;
        this.series = series;
        this.workers =
                IntStream.range(0, context.processors())
                        .mapToObj(number -> context.with(WORKER_NUMBER, Integer.toString(number)))
                        .map(workerContext -> new Worker(workerContext, launcher, Worker.Purpose.SEEDS, onOutput))
                        .toList();
    }

    /**
     * Makes the runs of all pieces, and waits for them. One worker makes all runs of a piece, and its process then
     * stays alive for the next piece.
     *
     * @param onRun gets the result of each run
     * @param onPiece gets the sum of each piece, after its last run
     */
    public void run(Stream<Seeds> pieces, Listener onRun, Listener onPiece) throws IOException, InterruptedException {
        Iterator<Seeds> remaining = pieces.iterator();
        List<Thread> threads = new ArrayList<>();
        for (Worker worker : workers) {
            threads.add(Thread.ofPlatform().name("seeds").start(() -> runPieces(worker, remaining, onRun, onPiece)));
        }
        for (Thread thread : threads) {
            thread.join();
        }

        if (error instanceof IOException e) {
            throw e;
        }
        if (error != null) {
            throw new IllegalStateException("a worker failed", error);
        }
    }

    /** Lets one worker take pieces until none are left. */
    private void runPieces(Worker worker, Iterator<Seeds> remaining, Listener onRun, Listener onPiece) {
        try {
            for (Seeds piece = takeNext(remaining); piece != null; piece = takeNext(remaining)) {
                List<Tally> results = new ArrayList<>();
                for (long number : piece.stream().toArray()) {
                    Tally result = runWithChecks(worker, number);
                    results.add(result);
                    onRun.hear(result);
                }
                onPiece.hear(Tally.sum(piece, results));
            }
        } catch (Throwable e) { // otherwise this thread would end in silence, and its work be missing from the result
            error = e;
        }
    }

    /** Returns the next piece, or null if none is left or a thread has failed. */
    private synchronized Seeds takeNext(Iterator<Seeds> remaining) {
        return error == null && remaining.hasNext() ? remaining.next() : null;
    }

    /**
     * Makes the run with this number. After the first run of a series, this also makes the series' one-time checks,
     * such as the official run of a level. The first run fails if one of the checks does. A failed check outranks a
     * limit that the run itself has exceeded.
     */
    private Tally runWithChecks(Worker worker, long number) throws IOException, InterruptedException {
        Tally result = simulate(worker, number, series.runs().apply(number));
        if (number != series.firstRunNumber()) {
            return result;
        }
        boolean hasWrongAnswer = result.worst().ending().isFailure() && !result.worst().isOnlyLimits();
        if (hasWrongAnswer) {
            return result;
        }

        for (Series.Run check : series.oneTimeChecks()) {
            Tally checkResult = simulate(worker, number, check);
            if (checkResult.worst().ending().isFailure()) {
                failedCheck = check;
                return result.failedBy(checkResult.failures().getFirst().withTest(program.command(check.test())));
            }
        }
        return series.knownFailure().map(result::failedBy).orElse(result);
    }

    /** Lets a worker make a run. A run that ends the worker's process counts as broken. */
    private Tally simulate(Worker worker, long number, Series.Run run) throws IOException, InterruptedException {
        Optional<String> answer = sendJob(worker, number, run, /* isToBeStored= */ false);
        return answer.map(Tally::parse).orElse(Tally.ofEndedProcess(number));
    }

    /** Returns the run to show for the result with this number. For the first number, that may be a failed check. */
    public Series.Run runToShow(long number) {
        boolean hasFailedByCheck = number == series.firstRunNumber() && failedCheck != null;
        return hasFailedByCheck ? failedCheck : series.runs().apply(number);
    }

    /** Repeats the first few of these failing runs to store them. Returns their folders, by the numbers of the runs. */
    public SequencedMap<Long, Path> storeFirstFailures(List<Tally.Failure> failures)
            throws IOException, InterruptedException {
        SequencedMap<Long, Path> folders = new LinkedHashMap<>();
        for (Tally.Failure failure : failures.stream().limit(MAX_STORED_FAILURES).toList()) {
            store(failure.seed()).ifPresent(run -> folders.put(failure.seed(), run.folder()));
        }
        return folders;
    }

    /**
     * Repeats the run with this number, and stores all its files. Returns empty if the run has ended the worker's
     * process. Must not be called while {@link #run} is in progress.
     */
    public Optional<Stored> store(long number) throws IOException, InterruptedException {
        return sendJob(workers.getFirst(), number, runToShow(number), /* isToBeStored= */ true).map(Stored::parse);
    }

    /**
     * Sends a run to a worker, and returns its answer, or empty if the run has ended the worker's process.
     *
     * @throws IOException if the process has ended before it was ready, so that the run is not to blame
     */
    private Optional<String> sendJob(Worker worker, long number, Series.Run run, boolean isToBeStored)
            throws IOException, InterruptedException {
        SeedJob job = new SeedJob(program, number, PortableOptions.of(run.test()), run.origin(), isToBeStored);
        try {
            return Optional.of(worker.run(job, Worker.NO_TIMEOUT));
        } catch (Worker.ExitException e) {
            if (e.wasReady) {
                return Optional.empty();
            }
            String lastOutput = e.lastLine.isEmpty() ? "" : ", and said: " + e.lastLine;
            throw new IOException("a process that should run seeds ended" + lastOutput);
        }
    }

    @Override
    public void close() {
        workers.forEach(Worker::close);
    }
}
