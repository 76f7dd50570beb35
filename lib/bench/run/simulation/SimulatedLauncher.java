package bench.run.simulation;

import module java.base;
import bench.base.ActivityListener;
import bench.finding.Code;
import bench.finding.Finding;
import bench.history.Event;
import bench.history.Journal;
import bench.net.EventLoop;
import bench.net.Node;
import bench.net.nemesis.Fates.Dice;
import bench.net.nemesis.WallClocks;
import bench.node.LossyDisk;
import bench.node.NodeContext;
import bench.node.NodeFactory;
import bench.node.PowerLossCoverage;
import bench.node.SimulatedNode;
import bench.rules.Rule;
import bench.run.TestOptions;
import bench.run.budget.RunBudget;
import bench.run.monitor.HandlerChecker;
import bench.run.monitor.InvariantChecker;
import bench.run.result.RunResult;

/** Starts the nodes of one simulation, and gives each its virtual time, its random numbers and its disk. */
public final class SimulatedLauncher implements Node.Launcher {

    public final EventLoop loop = new EventLoop(new EventLoop.Clock.Virtual());
    public final WallClocks wallClocks = new WallClocks();
    public final NodeFactory factory;
    public final Duration patience;
    public final RunBudget budget;
    public final InvariantChecker invariants;
    public final HandlerChecker handlers;

    /** The latest node of each name. The watchdog reads it on another thread. */
    public final Map<String, SimulatedNode> nodes = new ConcurrentHashMap<>();

    final TestOptions options;
    public LongTurns longTurns = new LongTurns(ActivityListener.NONE);

    private final Function<String, Path> disks;
    private final Journal logs;
    private final Map<String, Integer> starts = new HashMap<>();
    private final List<Dice> dice = new ArrayList<>();

    /** They depend on each other, so they are drawn in the order of the nodes, whichever node starts first. */
    private final Map<String, Dice> firstDice = new HashMap<>();

    private final Map<String, Prepared> prepared = new HashMap<>();
    private final Map<String, LossyDisk> lossyDisks = new HashMap<>();
    private final PowerLossCoverage powerLossCoverage = new PowerLossCoverage();
    private Optional<Node.KillSwitch> killSwitch = Optional.empty();

    /** A node that waits for its launch. It has no turn before that, and so prints nothing. */
    private record Prepared(SimulatedNode node, AtomicReference<Node.Output> output) {

        SimulatedNode connect(Node.Output listener) {
            output.set(listener);
            return node;
        }
    }

    /**
     * @param disks    the folder of each node, by its name
     * @param patience how long a node may compute, or wait for anything but input, before it counts as stuck
     */
    public SimulatedLauncher(
            TestOptions options,
            NodeFactory factory,
            Function<String, Path> disks,
            Journal logs,
            Duration patience,
            List<Supplier<InvariantChecker.Condition>> invariants) {
        this.invariants = new InvariantChecker(invariants);
        this.options = options;
        this.factory = factory;
        this.disks = disks;
        this.handlers = new HandlerChecker(options);
        this.logs = Journal.all(List.of(logs, handlers.journal()));
        this.patience = patience;
        this.budget = new RunBudget(loop, options.settings().nodes().size(), options.follows(Rule.NULL_IS_NO_REPLY));
        options.settings().nodes().forEach(id -> firstDice.put(id, drawDice(id)));
        if (options.hasPlan() && options.plan().fork() != null) {
            long newSeed = options.plan().fork().seed();
            loop.at(
                    options.plan().fork().nanos(),
                    () -> IntStream.range(0, dice.size()).forEach(i -> dice.get(i).reseed(newSeed ^ i)));
        }
    }

    public SimulatedLauncher sharing(LongTurns ofTest) {
        longTurns = ofTest;
        return this;
    }

    @Override
    public void connect(Node.KillSwitch asked) {
        killSwitch = Optional.of(asked);
    }

    @Override
    public void prepare(String id, long delayNanos) {
        AtomicReference<Node.Output> output = new AtomicReference<>();
        SimulatedNode node = create(id, line -> output.get().hear(line));
        node.prepare(delayNanos);
        prepared.put(id, new Prepared(node, output));
    }

    @Override
    public void discardPrepared() {
        prepared.values().forEach(each -> each.node.discard());
        prepared.clear();
    }

    private SimulatedNode create(String id, Node.Output output) {
        NodeContext around =
                new NodeContext(
                        loop,
                        id,
                        output,
                        line -> log(id, line),
                        nextDice(id),
                        () -> disks.apply(id),
                        () -> wallClocks.lagNanos(id),
                        options.rules().stress().stallsThreads(),
                        patience);
        return factory.create(options.losesPower() ? around.with(powerOn(id)) : around);
    }

    private LossyDisk powerOn(String id) {
        LossyDisk disk =
                lossyDisks.computeIfAbsent(
                        id,
                        _ ->
                                new LossyDisk(
                                        disks.apply(id),
                                        options.seed(),
                                        options.follows(Rule.SPARE_SOME_FILE_NAMES),
                                        loop::now,
                                        powerLossCoverage));
        disk.powerOn(id).forEach(loss -> logs.record(loop.now(), loss));
        return disk;
    }

    private void log(String id, String line) {
        logs.record(loop.now(), new Event.Log(id, line, nodes.get(id).attribution(), nodes.get(id).takeAnnounced()));
    }

    @Override
    public SimulatedNode launch(String id, Node.Output output) {
        SimulatedNode node = prepared.containsKey(id) ? prepared.remove(id).connect(output) : create(id, output);
        nodes.put(id, node);
        node.onWakeUp(() -> budget.noteWakeUp(id));
        node.afterTurn(() -> {
            if (!node.isDying()) { // an invariant need not hold in the middle of a step
                invariants.afterTurn(loop.now(), id, node);
            }
        });
        killSwitch.ifPresent(asked -> node.onKillPoint(place -> asked.kills(id, place)));
        node.start();
        return node;
    }

    /** Adds to a result what only the simulator knows of its nodes. */
    public RunResult complete(RunResult run) {
        RunResult checked =
                invariants
                        .violation()
                        .or(() -> handlers.violation().filter(_ -> run.failure().isEmpty()))
                        .map(run::failedBy)
                        .or(() -> handlers.warning().map(run::with))
                        .orElse(run);
        Stream<Code> races = nodes.values().stream().flatMap(node -> node.unseenRaces().stream()).limit(1);
        List<Finding> ofDisks = options.losesPower() ? powerLossCoverage.findings() : List.of();
        return checked.with(Stream.concat(races.map(Finding::of), ofDisks.stream()).toArray(Finding[]::new));
    }

    /** Leaves a start out. The later ones get the same random numbers as if it had happened. */
    public void skip(String id) {
        nextDice(id);
    }

    /** A node that starts again draws other numbers than before. */
    private Dice nextDice(String id) {
        return firstDice.containsKey(id) ? firstDice.remove(id) : drawDice(id);
    }

    private Dice drawDice(String id) {
        Dice own = Dice.of(~options.seed(), id + " " + starts.merge(id, 1, Integer::sum));
        own.avoid(dice);
        dice.add(own);
        return own;
    }
}
