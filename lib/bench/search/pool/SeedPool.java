package bench.search.pool;

import module java.base;
import bench.base.Context;
import bench.base.os.CommandLauncher;
import bench.run.result.Reason;
import bench.search.seeds.Series;
import bench.search.seeds.Tally;
import bench.search.seeds.TallyLine;
import tools.jackson.databind.json.JsonMapper;

/**
 * Makes the numbered runs of {@code --seeds} or of a soak in parallel, in {@link Worker} processes.
 *
 * <p>A simulation uses one core, so there is one worker for each core. Its process stays alive for the next run.
 */
public final class SeedPool implements AutoCloseable {

    /** The environment variable that gives each worker its number, from 0. */
    public static final String WORKER_NUMBER = "MAELSTROM_WORKER";

    /** At most this many failing runs are stored, because each must be repeated for that, and takes disk space. */
    private static final int MAX_STORED_FAILURES = 20;

    private final Series series;
    private final List<Worker> workers;

    /** The workers that have no job. The one that was used last comes first, because its process is running. */
    private final BlockingDeque<Worker> idleWorkers;

    /** The one-time check of the series that has failed, or null if none has. Its failure counts for the first run. */
    private volatile Series.Run failedCheck;

    /**
     * Asks a worker process to make one run.
     *
     * @param run the run's number in its series, which is not always its seed
     */
    public record SeedJob(NodeProgram program, long run, PortableOptions test, Series.Origin origin, Answer answer)
            implements WorkerMessage.Job {}

    /** What a worker answers a job with: the run's {@link Tally}, or where it has {@link Stored} the run. */
    public enum Answer {
        TALLY,
        STORED
    }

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
    public SeedPool(Context context, CommandLauncher launcher, Consumer<WorkerMessage.Output> onOutput, Series series) {
        this.series = series;
        this.workers =
                IntStream.range(0, context.processors())
                        .mapToObj(number -> context.with(WORKER_NUMBER, Integer.toString(number)))
                        .map(workerContext -> new Worker(workerContext, launcher, Worker.Purpose.SEEDS, onOutput))
                        .toList();
        this.idleWorkers = new LinkedBlockingDeque<>(workers);
    }

    /** Returns how many runs the pool can make at once. */
    public int size() {
        return workers.size();
    }

    public Series series() {
        return series;
    }

    /**
     * Makes the run with this number, as soon as a worker is free. Any thread may call this.
     *
     * <p>After the first run of a series, this also makes the series' one-time checks, such as the official run of a
     * level. The first run fails if one of the checks does. A failed check outranks a limit that the run itself has
     * exceeded.
     */
    public Tally run(long number) throws IOException, InterruptedException {
        Tally result = simulate(number, series.runs().apply(number));
        boolean hasWrongAnswer = result.worst().ending().isFailure() && !result.worst().isOnlyLimits();
        if (number != series.firstRunNumber() || hasWrongAnswer) {
            return result;
        }

        for (Series.Run check : series.oneTimeChecks()) {
            Tally checkResult = simulate(number, check);
            if (checkResult.worst().ending().isFailure()) {
                failedCheck = check;
                String command = series.program().command(check.test());
                return Tally.ofFailure(checkResult.failures().getFirst().repeatedBy(command), result.counts());
            }
        }
        return series.knownFailure().map(failure -> Tally.ofFailure(failure, result.counts())).orElse(result);
    }

    /** Lets a worker make a run. A run that ends the worker's process counts as broken. */
    private Tally simulate(long number, Series.Run run) throws IOException, InterruptedException {
        Optional<String> answer = sendJob(number, run, Answer.TALLY);
        if (answer.isEmpty()) {
            Tally.Failure failure = new Tally.Failure(number, Reason.broken(), "a node ended the whole process");
            return Tally.ofFailure(failure, Tally.Counts.NONE);
        }
        return TallyLine.parse(answer.get());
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
     * process.
     */
    public Optional<Stored> store(long number) throws IOException, InterruptedException {
        return sendJob(number, runToShow(number), Answer.STORED).map(Stored::parse);
    }

    /**
     * Sends a run to a worker, and returns its answer, or empty if the run has ended the worker's process.
     *
     * @throws IOException if the process has ended before it was ready, so that the run is not to blame
     */
    private Optional<String> sendJob(long number, Series.Run run, Answer wanted)
            throws IOException, InterruptedException {
        SeedJob job = new SeedJob(series.program(), number, PortableOptions.of(run.test()), run.origin(), wanted);
        Worker worker = idleWorkers.takeFirst();
        try {
            return Optional.of(worker.run(job, Worker.NO_TIMEOUT));
        } catch (Worker.ExitException e) {
            if (e.wasReady) {
                return Optional.empty();
            }
            String lastOutput = e.lastLine.isEmpty() ? "" : ", and said: " + e.lastLine;
            throw new IOException("a process that should run seeds ended" + lastOutput);
        } finally {
            idleWorkers.addFirst(worker);
        }
    }

    @Override
    public void close() {
        workers.forEach(Worker::close);
    }
}
