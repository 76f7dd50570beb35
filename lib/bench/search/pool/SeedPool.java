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
 * Workers that make the runs of a {@link Series}. The simulator uses one core, so there is one process for
 * each core. Each takes the next piece of work as soon as it is free.
 */
public final class SeedPool implements AutoCloseable {

    /** The variable that tells a worker which of them it is, from 0. */
    public static final String WORKER_NUMBER = "MAELSTROM_WORKER";

    private static final int MAX_STORED = 20;

    private final NodeProgram program;
    private final Series series;
    private final List<Worker> workers;
    private volatile Throwable trouble;

    /** The check that has failed the first run of the series; null if none has. */
    private volatile Series.Run failedCheck;

    /** Is told what has ended, by all workers at the same time. */
    public interface Listener {
        void hear(Tally ended) throws IOException;
    }

    /**
     * One run. Its result is a {@link Tally}, or a {@link Stored} if it is to be stored.
     *
     * @param run its number, which is not always its seed
     */
    public record SeedJob(
            NodeProgram program, long run, PortableOptions test, Series.Origin origin, boolean isToBeStored)
            implements WorkerMessage.Job {}

    /** A run that a worker has stored, with its verdict. */
    public record Stored(Path folder, Reason reason) {

        /** The form in which a worker answers. */
        public String toLine() {
            return JsonMapper.shared().writeValueAsString(List.of(folder.toString(), reason.toString()));
        }

        private static Stored parse(String line) {
            String[] fields = JsonMapper.shared().readValue(line, String[].class);
            return new Stored(Path.of(fields[0]), Reason.parse(fields[1]));
        }
    }

    /** @param listener gets what the processes print */
    public SeedPool(
            Context context,
            CommandLauncher launcher,
            Consumer<WorkerMessage.Output> listener,
            NodeProgram program,
            Series series) {
        this.program = program;
        this.series = series;
        this.workers =
                IntStream.range(0, context.processors())
                        .mapToObj(number -> context.with(WORKER_NUMBER, Integer.toString(number)))
                        .map(numbered -> new Worker(numbered, launcher, Worker.Purpose.SEEDS, listener))
                        .toList();
    }

    /**
     * Makes the runs with these numbers, each piece in one process, which keeps running.
     *
     * @param ofRuns   is told each run
     * @param ofPieces is told the sum of each piece
     */
    public void run(Stream<Seeds> pieces, Listener ofRuns, Listener ofPieces) throws IOException, InterruptedException {
        Iterator<Seeds> waiting = pieces.iterator();
        List<Thread> threads = new ArrayList<>();
        for (Worker worker : workers) {
            threads.add(Thread.ofPlatform().name("seeds").start(() -> work(worker, waiting, ofRuns, ofPieces)));
        }
        for (Thread thread : threads) {
            thread.join();
        }
        switch (trouble) {
            case null -> {}
            case IOException e -> throw e;
            case Throwable e -> throw new IllegalStateException("a worker failed", e);
        }
    }

    private void work(Worker worker, Iterator<Seeds> waiting, Listener ofRuns, Listener ofPieces) {
        try {
            for (Seeds piece = next(waiting); piece != null; piece = next(waiting)) {
                List<Tally> runs = new ArrayList<>();
                for (long run : piece.stream().toArray()) {
                    runs.add(tally(worker, run));
                    ofRuns.hear(runs.getLast());
                }
                ofPieces.hear(Tally.sum(piece, runs));
            }
        } catch (Throwable e) { // otherwise this thread would end in silence, and its work be missing from the result
            trouble = e;
        }
    }

    /** The first run of a series also stands for its checks. A wrong answer in them outranks a limit. */
    private Tally tally(Worker worker, long number) throws IOException, InterruptedException {
        Tally own = play(worker, number, series.runs().apply(number));
        if (number != series.first() || own.worst().ending().isFailure() && !own.worst().isOnlyLimits()) {
            return own;
        }
        for (Series.Run check : series.checks()) {
            Tally checked = play(worker, number, check);
            if (checked.worst().ending().isFailure()) {
                failedCheck = check;
                return own.failedBy(checked.failures().getFirst().withTest(program.command(check.test())));
            }
        }
        return series.objection().map(own::failedBy).orElse(own);
    }

    private Tally play(Worker worker, long number, Series.Run run) throws IOException, InterruptedException {
        return ask(worker, number, run, false).map(Tally::parse).orElse(Tally.ofEndedProcess(number));
    }

    /** The run that the result with this number comes from. */
    public Series.Run shown(long number) {
        return number == series.first() && failedCheck != null ? failedCheck : series.runs().apply(number);
    }

    private synchronized Seeds next(Iterator<Seeds> waiting) {
        return trouble == null && waiting.hasNext() ? waiting.next() : null;
    }

    /** Repeats the first of these runs to store them. Returns their folders, by the numbers of the runs. */
    public SequencedMap<Long, Path> storeFirst(List<Tally.Failure> failures) throws IOException, InterruptedException {
        SequencedMap<Long, Path> stored = new LinkedHashMap<>();
        for (Tally.Failure failure : failures.stream().limit(MAX_STORED).toList()) {
            store(failure.seed()).ifPresent(run -> stored.put(failure.seed(), run.folder()));
        }
        return stored;
    }

    /** Repeats a run and stores all its files, while no process works. Empty if the run has ended the process. */
    public Optional<Stored> store(long run) throws IOException, InterruptedException {
        return ask(workers.getFirst(), run, shown(run), true).map(Stored::parse);
    }

    /** Empty if the run has ended the process. */
    private Optional<String> ask(Worker worker, long number, Series.Run run, boolean isToBeStored)
            throws IOException, InterruptedException {
        try {
            return Optional.of(
                    worker.run(
                            new SeedJob(program, number, PortableOptions.of(run.test()), run.origin(), isToBeStored),
                            Worker.NO_TIMEOUT));
        } catch (Worker.ExitException e) {
            if (e.wasReady) {
                return Optional.empty();
            }
            throw new IOException(
                    "a process that should run seeds ended"
                            + (e.lastLine.isEmpty() ? "" : ", and said: " + e.lastLine));
        }
    }

    @Override
    public void close() {
        workers.forEach(Worker::close);
    }
}
