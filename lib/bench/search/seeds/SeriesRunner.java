package bench.search.seeds;

import module java.base;
import bench.base.os.ShutdownHook;
import bench.check.Status;
import bench.search.SearchProgress;
import bench.search.pool.SeedPool;

/**
 * Makes the numbered runs of {@code --seeds} or of a soak on a pool of workers, reports the progress, and collects the
 * results. Workers take the runs in <i>pieces</i>, which are ranges of numbers.
 *
 * <p>Runs end out of order. If the series stops at its first failure, the result must not depend on that. So only the
 * runs up to the failure with the lowest number count, even if a quicker worker has already made later ones.
 */
public final class SeriesRunner {
    private static final double NANOS_PER_SECOND = 1e9;

    private final boolean keepsGoing;
    private final SeriesProgress progress;
    private final long startNanos = System.nanoTime();

    /** The sum of each piece that has ended. */
    private final List<Tally> finishedPieces = new ArrayList<>();

    /** The results of runs whose pieces have not ended yet, by the numbers of the runs. An interrupt keeps them. */
    private final Map<Long, Tally> runsOfOpenPieces = new HashMap<>();

    /**
     * The highest run number that counts. {@link Long#MAX_VALUE} means that all runs count. If the series stops at its
     * first failure, this becomes the lowest number of a failed run.
     */
    private volatile long lastCountedRun = Long.MAX_VALUE;

    /** Whether later results are ignored. After a signal the workers are dying, and their runs would look broken. */
    private boolean isOver;

    /**
     * The results of a series.
     *
     * @param pieces the sum of each piece that counts, in no particular order
     * @param seconds how long the series took, in real time
     */
    public record Result(List<Tally> pieces, double seconds) {

        /** Returns the number of runs in all pieces. */
        public long ran() {
            return pieces.stream().mapToLong(Tally::ran).sum();
        }
    }

    /** @param keepsGoing whether the runs go on after a failure */
    public SeriesRunner(boolean keepsGoing, SearchProgress progress) {
        this.keepsGoing = keepsGoing;
        this.progress = new SeriesProgress(progress);
    }

    /**
     * Makes the runs of these pieces, and waits for them. A soak calls this once for each level.
     *
     * @param label adds to a result the command that it belongs to
     * @param onPiece gets the sum of each piece when the piece has ended
     */
    public void run(SeedPool pool, Stream<Seeds> pieces, UnaryOperator<Tally> label, SeedPool.Listener onPiece)
            throws IOException, InterruptedException {
        try {
            Stream<Seeds> neededPieces = pieces.takeWhile(this::tryBegin); // lazy: evaluated when a worker is free
            pool.run(neededPieces, run -> addRun(label.apply(run)), piece -> addPiece(label.apply(piece), onPiece));
        } finally {
            ShutdownHook.haltIfEnding(); // after a signal, the shutdown hook reports the result
        }
    }

    /** Notes that a worker is about to take a piece. Returns false if the piece comes after the first failure. */
    private boolean tryBegin(Seeds piece) {
        if (!keepsGoing) {
            progress.expectInOrder(piece);
        }
        return piece.first() <= lastCountedRun;
    }

    private synchronized void addRun(Tally run) {
        if (isOver) {
            return;
        }
        long number = run.seeds().first();
        runsOfOpenPieces.put(number, run);

        if (keepsGoing) {
            progress.reportAtOnce(run);
            return;
        }

        if (!run.failures().isEmpty()) {
            lastCountedRun = Math.min(lastCountedRun, number);
        }
        progress.reportInOrder(number, lastCountedRun);
    }

    private synchronized void addPiece(Tally piece, SeedPool.Listener onPiece) throws IOException {
        if (isOver) {
            return;
        }
        piece.seeds().stream().forEach(runsOfOpenPieces::remove);
        finishedPieces.add(piece);
        onPiece.hear(piece);
    }

    /**
     * Ends the series after a signal such as Ctrl-C, and returns the result so far. The signal reaches the workers,
     * too, so the runs that it may have broken are left out.
     */
    public synchronized Result interrupt() {
        finishedPieces.removeIf(SeriesRunner::mayBeBrokenBySignal);
        for (Tally run : runsOfOpenPieces.values()) {
            if (run.worst().ending() != Status.BROKEN) {
                finishedPieces.add(run);
            }
        }
        return end();
    }

    /**
     * Whether a piece is a single run whose worker has ended. A larger piece always stays, because it has other runs,
     * and has already been reported.
     */
    private static boolean mayBeBrokenBySignal(Tally piece) {
        return piece.ran() == 1 && piece.failures().stream().anyMatch(Tally.Failure::mayBeInterrupted);
    }

    /** Ends the series, and returns its result. */
    public synchronized Result end() {
        isOver = true;
        runsOfOpenPieces.clear();
        List<Tally> counted = finishedPieces.stream().filter(piece -> piece.seeds().first() <= lastCountedRun).toList();
        return new Result(counted, (System.nanoTime() - startNanos) / NANOS_PER_SECOND);
    }
}
