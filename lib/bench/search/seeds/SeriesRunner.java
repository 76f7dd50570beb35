package bench.search.seeds;

import module java.base;
import bench.base.os.ShutdownHook;
import bench.check.Status;
import bench.search.SearchProgress;
import bench.search.pool.SeedPool;

/** Makes the runs of {@code --seeds} or of a soak, in pieces, and collects their results. */
public final class SeriesRunner {
    private final boolean keepsGoing;
    private final SearchProgress progress;
    private final long startNanos = System.nanoTime();
    private final List<Tally> pieces = new ArrayList<>();

    /** The runs of pieces that have not ended, by their numbers. */
    private final Map<Long, Tally> unfinished = new HashMap<>();

    /** If a failure ends the series: the runs that have begun and do not count yet, in order. */
    private final Queue<Long> uncounted = new ConcurrentLinkedQueue<>();

    private final Set<Long> ended = new HashSet<>();

    /** Runs after the first failure do not count, even if a quicker process has made them. */
    private volatile long last = Long.MAX_VALUE;

    private long ran;
    private int failed;

    /** After a signal the workers are dying, and their further runs would look broken. */
    private boolean isOver;

    public record Result(List<Tally> pieces, double seconds) {
        public long ran() {
            return pieces.stream().mapToLong(Tally::ran).sum();
        }
    }

    /** @param keepsGoing whether the runs go on after a failure */
    public SeriesRunner(boolean keepsGoing, SearchProgress progress) {
        this.keepsGoing = keepsGoing;
        this.progress = progress;
    }

    /**
     * @param naming adds to a result the command that it belongs to
     * @param sink   gets each piece when it has ended
     */
    public void run(SeedPool pool, Stream<Seeds> work, UnaryOperator<Tally> naming, SeedPool.Listener sink)
            throws IOException, InterruptedException {
        try {
            pool.run(
                    work.takeWhile(this::begins),
                    run -> addRun(naming.apply(run)),
                    piece -> addPiece(naming.apply(piece), sink));
        } finally {
            ShutdownHook.haltIfEnding();
        }
    }

    private boolean begins(Seeds piece) {
        if (!keepsGoing) {
            piece.stream().forEach(uncounted::add);
        }
        return piece.first() <= last;
    }

    private synchronized void addRun(Tally run) {
        if (isOver) {
            return;
        }
        long number = run.seeds().first();
        unfinished.put(number, run);
        if (keepsGoing) {
            failed += run.worst().ending().isFailure() ? 1 : 0;
            progress.update(++ran, failed);
            return;
        }
        last = run.failures().isEmpty() ? last : Math.min(last, number);
        ended.add(number);
        while (uncounted.peek() instanceof Long next && next <= last && ended.remove(next)) {
            progress.update(++ran, uncounted.remove() == last ? 1 : 0);
        }
    }

    private synchronized void addPiece(Tally piece, SeedPool.Listener sink) throws IOException {
        if (!isOver) {
            piece.seeds().stream().forEach(unfinished::remove);
            pieces.add(piece);
            sink.hear(piece);
        }
    }

    /** The result so far, after a signal. That reaches the workers, too, and may have broken their last runs. */
    public synchronized Result interrupt() {
        pieces.removeIf(piece ->
                piece.ran() == 1 // a larger piece has other runs, and has been reported
                        && piece.failures().stream().anyMatch(Tally.Failure::mayBeInterrupted));
        unfinished.values().stream().filter(run -> run.worst().ending() != Status.BROKEN).forEach(pieces::add);
        return end();
    }

    public synchronized Result end() {
        isOver = true;
        unfinished.clear();
        return new Result(
                pieces.stream().filter(piece -> piece.seeds().first() <= last).toList(),
                (System.nanoTime() - startNanos) / 1e9);
    }
}
