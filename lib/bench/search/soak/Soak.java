package bench.search.soak;

import module java.base;
import bench.base.os.ShutdownHook;
import bench.check.Status;
import bench.search.SearchProgress;
import bench.search.pool.SeedPool;
import bench.search.seeds.Seeds;
import bench.search.seeds.Series;
import bench.search.seeds.Tally;

/** Does many runs of challenges on all cores, a piece at a time. */
public final class Soak {

    private final Map<Task, List<Seeds>> work = new LinkedHashMap<>();
    private final Ledger ledger;
    private final SeedPool.Listener sink;
    private final long all;
    private final long startNanos = System.nanoTime();
    /** The runs of pieces that have not ended, by their numbers. */
    private final Map<Long, Tally> unfinished = new HashMap<>();
    private long ran;
    private int failed;
    private boolean isOver;

    /**
     * A challenge to soak, and the program that plays it, with the arguments of its nodes.
     *
     * @param command the words after {@code maelstrom} that soak it
     * @param bin     for {@code --bin}
     */
    public record Task(List<String> command, String bin, List<String> args, Series series) {

        /** The command line that repeats one run. */
        public String repeat(long run) {
            return SeedPool.command(bin, args, series.runs().apply(run).test());
        }
    }

    /**
     * What a soak has found.
     *
     * @param totals of each task in the ledger, with the runs of earlier soaks
     * @param ran    how many runs this soak did
     */
    public record Result(List<Tally> totals, long ran, double seconds) {
    }

    /**
     * @param wanted the numbers of the runs that each task gets
     * @param ledger what has run before; this is not repeated
     * @param sink   takes finished pieces, too
     */
    public Soak(List<Task> work, Seeds wanted, Ledger ledger, SeedPool.Listener sink) {
        work.forEach(task -> this.work.put(task, ledger.remaining(task.command(), wanted)));
        this.ledger = ledger;
        this.sink = sink;
        this.all = this.work.values().stream().flatMap(List::stream).mapToLong(Seeds::count).sum();
    }

    /** How many runs there are to do. */
    public long runs() {
        return all;
    }

    /** @param pools makes the processes that do the runs of a task */
    public Result run(Function<Task, SeedPool> pools, SearchProgress progress)
            throws IOException, InterruptedException {
        for (Map.Entry<Task, List<Seeds>> each : work.entrySet()) {
            Task task = each.getKey();
            try (SeedPool pool = pools.apply(task)) {
                pool.run(each.getValue().stream(), run -> ran(task, run, progress), piece -> finished(task, piece));
            }
        }
        ShutdownHook.haltIfEnding();
        return end();
    }

    /** After a signal, nothing is taken any more: the workers are dying, too, and their runs would look broken. */
    private synchronized void ran(Task task, Tally run, SearchProgress progress) {
        if (!isOver) {
            unfinished.put(run.seeds().first(), named(task, run));
            ran++;
            failed += (int) run.failures().stream().filter(failure -> !failure.hasNoVerdict()).count();
            progress.update(ran, failed);
        }
    }

    private synchronized void finished(Task task, Tally runs) throws IOException {
        if (!isOver) {
            runs.seeds().stream().forEach(unfinished::remove);
            Tally piece = named(task, runs);
            ledger.add(piece);
            sink.hear(piece);
        }
    }

    /** The same with the names of the challenge and of its failing runs. */
    private static Tally named(Task task, Tally runs) {
        return new Tally(task.command(), runs.seeds(), runs.ran(), runs.failures().stream()
                .map(failure -> failure.test() != null ? failure : failure.withTest(task.repeat(failure.seed())))
                .toList(), runs.counts(), runs.warnings());
    }

    /** The result so far, after a signal. */
    public synchronized Result interrupt() {
        List<Tally> whole = unfinished.values().stream()
                .filter(run -> run.worst().ending() != Status.BROKEN).toList(); // maybe the signal broke the others
        whole.forEach(ledger::add);
        ran -= unfinished.size() - whole.size();
        return end();
    }

    private synchronized Result end() {
        isOver = true;
        return new Result(ledger.totals(), ran, (System.nanoTime() - startNanos) / 1e9);
    }
}
