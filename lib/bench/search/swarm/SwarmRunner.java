package bench.search.swarm;

import module java.base;
import bench.check.Status;
import bench.check.Violation;
import bench.engine.sim.Player;
import bench.run.TestOptions;
import bench.run.result.Reason;
import bench.run.result.RunResult;
import bench.search.RecordedRun;
import bench.search.pool.SimulationPool;

/**
 * Runs the tests of a {@link RunsPerWorkload} again and again in the background, each time on another seed. Each test
 * gets the same share of the time. Nothing runs until {@link #begin} or {@link #playUntil} is called.
 */
public final class SwarmRunner implements AutoCloseable {

    private static final List<String> NOTHING = List.of(Violation.NOTHING_TO_JUDGE);

    /** Most bugs that the mix shows at all, it shows in this time. */
    private static final long ENOUGH_OF_THE_MIX_NANOS = 3_000_000_000L;

    /** How often to check whether the result is enough while no run ends. */
    private static final long POLL_MILLIS = 20;

    private final SimulationPool pool;
    private final TestOptions official;
    private final Function<Player, RunsPerWorkload> choice;
    private final List<CompletableFuture<?>> workers = new ArrayList<>();
    private final BlockingQueue<Future<?>> ended = new LinkedBlockingQueue<>();
    private final AtomicInteger unjudged = new AtomicInteger();
    private final AtomicInteger ran = new AtomicInteger();
    private final List<RecordedRun> failures = new CopyOnWriteArrayList<>();
    private final Queue<TestOptions> preferred = new ConcurrentLinkedQueue<>();
    private final AtomicInteger unfinishedPreferred = new AtomicInteger();
    private final AtomicLong mixNanos = new AtomicLong();
    private volatile Predicate<SwarmResult> isOver = _ -> false;
    /** Null until the first worker has chosen it. */
    private volatile RunsPerWorkload mix;
    private FairShareScheduler scheduler;

    /**
     * @param pool   is closed when the runs end
     * @param choice chooses the mix, and may run the node to do so
     */
    public SwarmRunner(SimulationPool pool, TestOptions official, Function<Player, RunsPerWorkload> choice) {
        this.pool = pool;
        this.official = official;
        this.choice = choice;
    }

    /** Begins on all cores but one, which the official run is using. */
    public void begin() {
        startWorkers(pool.size() - 1);
    }

    private void startWorkers(int count) {
        synchronized (workers) {
            while (workers.size() < count) {
                boolean isSecond = workers.size() == 1;
                CompletableFuture<?> worker = pool.submit(player -> work(player, isSecond));
                worker.whenComplete((_, _) -> ended.add(worker));
                workers.add(worker);
            }
        }
    }

    /**
     * Runs these tests once, after each test of the mix has begun. The second core takes them at once, and the others
     * when the mix has had its time.
     */
    public void prefer(List<TestOptions> tests) {
        unfinishedPreferred.addAndGet(tests.size());
        preferred.addAll(tests);
    }

    public boolean hasPlayedPreferred() {
        return unfinishedPreferred.get() == 0;
    }

    /** Runs on all cores until the result is enough, and cancels the runs that are going on then. Call it once. */
    public SwarmResult playUntil(Predicate<SwarmResult> isEnough) throws InterruptedException {
        isOver = isEnough;
        startWorkers(pool.size());
        Future<?> first;
        do {
            first = ended.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
        } while (first == null && !isEnough.test(soFar()));
        close();
        if (first != null) {
            SimulationPool.await(first); // it may have failed
        }
        return soFar();
    }

    public SwarmResult soFar() {
        List<RecordedRun> failed = List.copyOf(failures);
        if (mix == null) {
            return SwarmResult.NONE;
        }
        boolean isChance = failed.size() < mix.fewestFailures();
        return new SwarmResult(ran.get() - (isChance ? failed.size() : 0), unjudged.get(),
                isChance ? List.of() : failed, !failed.isEmpty(), mix.shortIds());
    }

    @Override
    public void close() {
        isOver = _ -> true;
        pool.close();
    }

    private Void work(Player player, boolean isSecond) {
        while (!isOver.test(soFar())) {
            FairShareScheduler ofMix = scheduler(player);
            boolean isFree = ofMix.hasBegunEach() && (isSecond || mixNanos.get() > ENOUGH_OF_THE_MIX_NANOS);
            TestOptions next = isFree ? preferred.poll() : null;
            if (next != null) {
                play(player, next);
                unfinishedPreferred.decrementAndGet();
            } else {
                long begin = System.nanoTime();
                ofMix.play(test -> play(player, test));
                mixNanos.addAndGet(System.nanoTime() - begin);
            }
        }
        return null;
    }

    private synchronized FairShareScheduler scheduler(Player player) {
        if (scheduler == null) {
            mix = choice.apply(player);
            scheduler = new FairShareScheduler(mix.tests(), System::nanoTime);
        }
        return scheduler;
    }

    private void play(Player player, TestOptions test) {
        try {
            RecordedRun run = RecordedRun.of(test, player);
            Status status = status(run.result().inSearchOf(official));
            (status == Status.UNKNOWN ? unjudged : ran).incrementAndGet();
            if (status == Status.INVALID || status == Status.BROKEN) {
                failures.add(run);
            }
        } catch (CancellationException e) {
            // A part of a run says nothing about the node.
        }
    }

    /** A run says nothing if the simulator gave up, or if no operation depends on another. */
    private static Status status(RunResult run) {
        Reason reason = run.reason();
        boolean isKnown = run.outcome().broken() == null ? !reason.anomalies().equals(NOTHING)
                : !run.outcome().broken().isSimulators();
        return isKnown ? reason.ending() : Status.UNKNOWN;
    }
}
