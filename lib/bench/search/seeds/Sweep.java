package bench.search.seeds;

import module java.base;
import bench.base.os.ShutdownHook;
import bench.search.SearchProgress;
import bench.search.pool.SeedPool;

/** Runs a test on a range of seeds: all of them, or up to the first that fails, whichever process is the quickest. */
public final class Sweep {

    private static final int MAX_STORED = 20;

    private final List<String> command;
    private final Seeds seeds;
    private final boolean keepGoing;
    private final SearchProgress progress;
    private final long startNanos = System.nanoTime();
    private final SequencedMap<Long, Tally> all = new LinkedHashMap<>();
    private volatile long last = Long.MAX_VALUE;
    private int failed;
    private boolean isOver;

    /** What the seeds have shown, how long that took, and the folders of the first failing runs, by seed. */
    public record Result(Tally tally, double seconds, SequencedMap<Long, Path> stored) {
    }

    /** @param command what repeats one of the runs, together with its seed */
    public Sweep(List<String> command, Seeds seeds, boolean keepGoing, SearchProgress progress) {
        this.command = command;
        this.seeds = seeds;
        this.keepGoing = keepGoing;
        this.progress = progress;
    }

    public Result run(SeedPool pool) throws IOException, InterruptedException {
        try {
            pool.run(seeds.stream().takeWhile(seed -> seed <= last).mapToObj(Seeds::only), _ -> { }, this::add);
        } finally {
            ShutdownHook.haltIfEnding();
        }
        return end();
    }

    /** Repeats the first failing runs to store their files, and adds their folders to the result. */
    public static void storeFailures(Result result, SeedPool pool) throws IOException, InterruptedException {
        for (Tally.Failure failure : result.tally.failures().stream().limit(MAX_STORED).toList()) {
            pool.store(failure.seed()).ifPresent(folder -> result.stored.put(failure.seed(), folder));
        }
    }

    /** The result so far, after a signal. That reaches the processes, too, and may have ended some of them first. */
    public synchronized Result interrupt() {
        all.values().removeIf(run -> run.failures().stream().anyMatch(Tally.Failure::mayBeInterrupted));
        return end();
    }

    private synchronized void add(Tally run) {
        if (isOver) {
            return; // the processes are dying, and their runs would look broken
        }
        all.put(run.seeds().first(), run);
        if (!keepGoing) {
            run.failures().forEach(failure -> last = Math.min(last, failure.seed()));
        }
        failed += run.failures().size();
        progress.update(all.size(), failed);
    }

    private synchronized Result end() {
        isOver = true;
        List<Tally> counted = all.values().stream().filter(run -> run.seeds().first() <= last).toList();
        Tally sum = counted.isEmpty() ? new Tally(command, seeds, 0, List.of(), Tally.Counts.NONE, new TreeMap<>())
                : Tally.sum(seeds, counted);
        return new Result(new Tally(command, seeds, sum.ran(), sum.failures(), Tally.Counts.NONE, sum.warnings()),
                (System.nanoTime() - startNanos) / 1e9, new LinkedHashMap<>());
    }
}
