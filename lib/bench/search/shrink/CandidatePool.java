package bench.search.shrink;

import module java.base;
import bench.engine.sim.Player;
import bench.history.Journal;
import bench.run.TestOptions;
import bench.run.budget.EarlyStops;
import bench.run.budget.WorkLimit;
import bench.run.result.RunResult;
import bench.search.RecordedRun;
import bench.search.pool.SimulationPool;

/**
 * Simulates the candidates of shrinking on several cores. A candidate that was {@linkplain #announce announced} runs as
 * soon as a core is free. If the search then takes another way, that run is given up, and has no effect on anything.
 */
public final class CandidatePool implements AutoCloseable {

    private final Function<TestOptions, Player> players;
    private final SimulationPool threads;

    /** Whether a node has broken the original run, as by a crash. */
    private final boolean isOriginalBroken;

    /** The candidates that were announced and not yet taken, in the order of their announcement. */
    private final SequencedMap<TestOptions, Task> announced = new LinkedHashMap<>();

    /** The runs that were given up, and may not have ended yet. */
    private final List<Future<Trial>> obsolete = new ArrayList<>();

    private boolean stopsAtLikelyFailure = true;

    /**
     * The run of a candidate, with what was recorded during it.
     *
     * @param messages empty if the candidate is no scenario, because only a scenario's calls can be named as causes
     */
    record Trial(RecordedRun run, Optional<MessageFaultRecorder> messages, RoleRecorder roles) {}

    /** @param isObsolete is set when nobody needs the result any more */
    private record Task(CompletableFuture<Trial> trial, AtomicBoolean isObsolete) {}

    /**
     * Starts the threads.
     *
     * @param original the failing run
     * @param players returns a player for a test. Any thread may call it
     */
    public CandidatePool(RunResult original, Function<TestOptions, Player> players, int cores) {
        this.players = players;
        this.threads = new SimulationPool(cores, () -> players.apply(original.test()));
        this.isOriginalBroken = original.failure().isPresent();
    }

    /** Returns how many candidates to announce in advance. Runs differ in length, so each further core gets two. */
    int lookaheadDistance() {
        return 2 * (threads.size() - 1);
    }

    /** Queues the run of a candidate that will probably be asked for. */
    void announce(TestOptions candidate) {
        announced.computeIfAbsent(candidate, this::submit);
    }

    /**
     * Returns the run of a candidate, which ends as soon as its failure is likely; see {@link EarlyStops}. Gives up the
     * candidates that were announced before this one, because the search has left them out.
     */
    Trial run(TestOptions candidate) {
        announce(candidate);
        while (!announced.firstEntry().getKey().equals(candidate)) {
            giveUpFirst();
        }
        Trial trial = await(announced.pollFirstEntry().getValue().trial());
        if (mayHaveBeenDisturbed(trial.run().result())) {
            giveUpAll();
            return await(submit(candidate).trial());
        }
        return trial;
    }

    /** Whether another run may have broken this one. A node crashes if it cannot get its fixed file or port. */
    private boolean mayHaveBeenDisturbed(RunResult run) {
        boolean hasCrashed = run.failure().isPresent() && !run.wasStopped();
        return hasCrashed && !isOriginalBroken && threads.size() > 1;
    }

    /** Returns the whole run of a scenario. No other run disturbs it, as it might if the nodes use a fixed file. */
    Trial runAlone(TestOptions scenario) {
        giveUpAll();
        return simulate(scenario, players.apply(scenario));
    }

    /** Makes all further candidates run to their end. */
    void stopNoMoreAtLikelyFailures() {
        giveUpAll();
        stopsAtLikelyFailure = false;
    }

    private Task submit(TestOptions candidate) {
        AtomicBoolean isObsolete = new AtomicBoolean();
        Player player = playerFor(candidate, isObsolete);
        return new Task(threads.submit(_ -> isObsolete.get() ? null : simulate(candidate, player)), isObsolete);
    }

    /** Returns a player whose run ends when it is obsolete. An interrupt might close files that other runs need. */
    private Player playerFor(TestOptions candidate, AtomicBoolean isObsolete) {
        Player usual = players.apply(candidate);
        EarlyStops stops = stopsAtLikelyFailure ? usual.stops().alsoAtLikelyFailure() : usual.stops();
        WorkLimit untilObsolete = work -> isObsolete.get() || stops.workLimit().isExceededBy(work);
        return usual.with(stops.withWorkLimit(untilObsolete));
    }

    private static Trial simulate(TestOptions test, Player player) {
        RoleRecorder roles = new RoleRecorder(test.settings().nodes());
        if (!test.hasPlan()) {
            return new Trial(RecordedRun.of(test, player, roles), Optional.empty(), roles);
        }
        MessageFaultRecorder messages = new MessageFaultRecorder(test);
        RecordedRun run = RecordedRun.of(test, player, Journal.all(List.of(messages, roles)));
        return new Trial(run, Optional.of(messages), roles);
    }

    private static Trial await(Future<Trial> trial) {
        try {
            return SimulationPool.await(trial);
        } catch (InterruptedException _) {
            throw new CancellationException("interrupted");
        }
    }

    /** Gives up all candidates that were announced, and waits until no run is in progress. */
    private void giveUpAll() {
        while (!announced.isEmpty()) {
            giveUpFirst();
        }
        obsolete.forEach(CandidatePool::await);
        obsolete.clear();
    }

    private void giveUpFirst() {
        Task task = announced.pollFirstEntry().getValue();
        task.isObsolete().set(true);
        obsolete.removeIf(Future::isDone);
        obsolete.add(task.trial().exceptionally(_ -> null)); // on one core, this run would not have been made
    }

    @Override
    public void close() {
        threads.close();
    }
}
