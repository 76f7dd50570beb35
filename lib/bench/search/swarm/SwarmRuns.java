package bench.search.swarm;

import module java.base;
import bench.check.Status;
import bench.check.Violation;
import bench.engine.sim.Player;
import bench.run.Simulator;
import bench.run.TestOptions;
import bench.run.result.Reason;
import bench.search.RecordedRun;

/**
 * Plays the tests of a mix again and again in the background, each time on another seed. Each test gets the same share
 * of the time. Nothing is played until {@link #begin} or {@link #playUntil} is called.
 */
public final class SwarmRuns implements AutoCloseable {

    private static final List<String> NOTHING = List.of(Violation.NOTHING_TO_JUDGE);

    /** Most mistakes that the mix shows at all, it shows in this time. */
    private static final long ENOUGH_OF_THE_MIX_NANOS = 3_000_000_000L;

    /** How often to look whether the result is enough while no run ends. */
    private static final long LOOK_MILLIS = 20;

    private final int cores;
    private final Function<Player, SwarmOptions> choice;
    private final ExecutorService pool;
    private final CompletionService<Void> workers;
    private final Semaphore freeCores = new Semaphore(0);
    private final AtomicBoolean hasBegun = new AtomicBoolean();
    private final AtomicInteger unjudged = new AtomicInteger();
    private final AtomicInteger ran = new AtomicInteger();
    private final List<RecordedRun> failures = new CopyOnWriteArrayList<>();
    private final Queue<TestOptions> preferred = new ConcurrentLinkedQueue<>();
    private final AtomicInteger unfinished = new AtomicInteger(); // of those
    private final AtomicLong mixNanos = new AtomicLong();
    private volatile Predicate<Result> isOver = _ -> false;
    /** Null until the first player has chosen it. */
    private volatile SwarmOptions mix;
    private FairShareScheduler shares;

    /**
     * How many runs came to a verdict, and those of them that failed, unless so few count as chance.
     *
     * @param unjudged   how many came to none
     * @param hasSuspect whether any run has failed, maybe by chance
     * @param shortIds   what speaks against the node even if none has
     */
    public record Result(int ran, int unjudged, List<RecordedRun> failures, boolean hasSuspect,
                         Optional<IdEntropyEstimator> shortIds) {

        /** Whether the node is wrong. */
        public boolean convicts() {
            return !failures.isEmpty() || shortIds.filter(IdEntropyEstimator::areProven).isPresent();
        }

        /** The failure that is the easiest to understand. */
        public Optional<RecordedRun> smallest() {
            return failures.stream().min(Comparator.comparingLong(RecordedRun::operations));
        }
    }

    /**
     * @param players makes a player for each core
     * @param choice  chooses the mix, and may play the node for that
     */
    public SwarmRuns(int cores, Supplier<Player> players, Function<Player, SwarmOptions> choice) {
        this.cores = cores;
        this.choice = choice;
        pool = Executors.newFixedThreadPool(cores);
        workers = new ExecutorCompletionService<>(pool);
        IntStream.range(0, cores).forEach(core -> workers.submit(() -> work(players, core == 1)));
    }

    /** Begins on all cores but one, which another simulation is using, unless it has begun. */
    public void begin() {
        freeCores.release(hasBegun.getAndSet(true) ? 0 : cores - 1);
    }

    /**
     * Plays these tests once, after each test of the mix has begun. The second core takes them at once, and the others
     * when the mix has had its time.
     */
    public void prefer(List<TestOptions> tests) {
        unfinished.addAndGet(tests.size());
        preferred.addAll(tests);
    }

    public boolean hasPlayedPreferred() {
        return unfinished.get() == 0;
    }

    /** Plays on all cores until the result is enough. Runs that go on then are canceled. It can be called once. */
    public Result playUntil(Predicate<Result> isEnough) throws InterruptedException {
        isOver = isEnough;
        freeCores.release(cores);
        Future<?> ended;
        do {
            ended = workers.poll(LOOK_MILLIS, TimeUnit.MILLISECONDS);
        } while (ended == null && !isEnough.test(soFar()));
        cancel();
        if (ended != null && ended.state() == Future.State.FAILED) {
            throw ended.exceptionNow() instanceof RuntimeException e ? e
                    : new IllegalStateException(ended.exceptionNow());
        }
        return soFar();
    }

    public Result soFar() {
        List<RecordedRun> failed = List.copyOf(failures);
        if (mix == null) {
            return new Result(0, 0, List.of(), false, Optional.empty());
        }
        boolean isChance = failed.size() < mix.fewestFailures();
        return new Result(ran.get() - (isChance ? failed.size() : 0), unjudged.get(), isChance ? List.of() : failed,
                !failed.isEmpty(), mix.shortIds());
    }

    @Override
    public void close() {
        cancel();
        if (mix != null) {
            Simulator.allowAtOnce(1);
        }
    }

    /** Cancels all runs, and waits until they have ended. */
    private void cancel() {
        isOver = _ -> true;
        pool.shutdownNow();
        pool.close();
    }

    private Void work(Supplier<Player> players, boolean isSecond) throws InterruptedException {
        freeCores.acquire();
        if (!isOver.test(soFar())) {
            Player player = players.get();
            do {
                FairShareScheduler ofMix = shares(player);
                boolean isFree = ofMix.hasBegunEach() && (isSecond || mixNanos.get() > ENOUGH_OF_THE_MIX_NANOS);
                TestOptions next = isFree ? preferred.poll() : null;
                if (next != null) {
                    play(player, next);
                    unfinished.decrementAndGet();
                } else {
                    long begin = System.nanoTime();
                    ofMix.play(test -> play(player, test));
                    mixNanos.addAndGet(System.nanoTime() - begin);
                }
            } while (!isOver.test(soFar()));
        }
        return null;
    }

    private synchronized FairShareScheduler shares(Player player) {
        if (shares == null) {
            Simulator.allowAtOnce(cores);
            mix = choice.apply(player);
            shares = new FairShareScheduler(mix.tests(), System::nanoTime);
        }
        return shares;
    }

    private void play(Player player, TestOptions test) {
        try {
            RecordedRun run = RecordedRun.of(test, player);
            Reason reason = reason(run.judged());
            (reason.ending() == Status.UNKNOWN ? unjudged : ran).incrementAndGet();
            if (reason.ending() == Status.INVALID || reason.ending() == Status.BROKEN) {
                failures.add(run);
            }
        } catch (CancellationException e) {
            // A part of a run says nothing about the node.
        }
    }

    /**
     * A short run may have only one operation of a kind, and that may fail. Nobody knows the result if the simulator
     * gave up, or if no operation depends on another.
     */
    private static Reason reason(Player.Judged run) {
        Reason reason = run.without("stats").reason();
        boolean isKnown = run.outcome().broken() == null ? !reason.anomalies().equals(NOTHING)
                : !run.outcome().broken().isSimulators();
        return isKnown ? reason : new Reason(Status.UNKNOWN, List.of());
    }
}
