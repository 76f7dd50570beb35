package bench.engine.sim;

import module java.base;
import bench.base.ActivityListener;
import bench.history.Journal;
import bench.net.nemesis.Fates.Dice;
import bench.node.NodeDisks;
import bench.node.NodeFactory;
import bench.run.Simulator;
import bench.run.TestOptions;
import bench.run.TestRun;
import bench.run.budget.EarlyStops;
import bench.run.budget.WorkLimit;
import bench.run.monitor.InvariantChecker;
import bench.run.result.RunResult;
import bench.run.simulation.LongTurns;
import bench.run.simulation.SimulatedLauncher;

/** Simulates the nodes of one program many times, as fast as possible: it prints and stores nothing. */
public record Player(NodeFactory nodes, Duration patience, List<Supplier<InvariantChecker.Condition>> invariants,
                     Optional<ProcessFallback> fallback, LongTurns longTurns, EarlyStops stops) {

    public Player(NodeFactory nodes, Duration patience) {
        this(nodes, patience, ActivityListener.NONE);
    }

    public Player(NodeFactory nodes, Duration patience, ActivityListener listener) {
        this(nodes, patience, List.of(), Optional.empty(), new LongTurns(listener), EarlyStops.NONE);
    }

    /** The same, but all nodes draw the same random numbers. This shows what depends on chance alone. */
    public Player withTwins() {
        return new Player(nodes.madeBy(around -> nodes.create(around.with(Dice.of(0, "twin")))), patience).with(stops);
    }

    /** The same, but no goroutine stalls. This shows whether a failure is a race. */
    public Player withoutStalls() {
        return new Player(nodes.madeBy(around -> nodes.create(around.withoutStalls())), patience, invariants,
                fallback, longTurns, stops);
    }

    public Player with(EarlyStops otherStops) {
        return new Player(nodes, patience, invariants, fallback, longTurns, otherStops);
    }

    public Player limitedTo(WorkLimit limit) {
        return with(stops.withWorkLimit(limit));
    }

    /** The player that must make this run again, because its nodes have turned out to need processes. */
    public Optional<Player> replacementAfter(RunResult run) {
        return fallback.flatMap(processes -> processes.after(run))
                .map(processes -> new Player(processes, patience, invariants, Optional.empty(), longTurns, stops));
    }

    /** Makes and checks a run. With a fallback, the journal gets no event until it is known which attempt counts. */
    public RunResult play(TestOptions options, Journal journal) {
        if (fallback.isEmpty()) {
            return attempt(options, journal);
        }
        List<Runnable> events = new ArrayList<>();
        RunResult run = attempt(options, journal == Journal.NOBODY ? journal
                : (nanos, event) -> events.add(() -> journal.record(nanos, event)));
        if (replacementAfter(run).orElse(null) instanceof Player processes) {
            return processes.play(options, journal).with(ProcessFallback.noteOn(run));
        }
        events.forEach(Runnable::run);
        return run;
    }

    private RunResult attempt(TestOptions options, Journal journal) {
        try (NodeDisks disks = NodeDisks.temporary()) {
            return run(options, disks::of, journal, TestRun.Observer.NOBODY).checked();
        }
    }

    public RunResult run(TestOptions options, Function<String, Path> disks, Journal journal,
                         TestRun.Observer observer) {
        var launcher = new SimulatedLauncher(options, nodes, disks, journal, patience, invariants, stops);
        return Simulator.run(options, launcher.sharing(longTurns), journal, observer);
    }
}
