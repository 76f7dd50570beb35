package bench.run;

import module java.base;
import bench.check.Requirement;
import bench.check.SafetyChecker;
import bench.check.Status;
import bench.check.Verdict;
import bench.finding.Code;
import bench.finding.Finding;
import bench.finding.NodeError;
import bench.history.Event;
import bench.history.FaultType;
import bench.history.History;
import bench.history.Journal;
import bench.history.KillPoint;
import bench.history.Op;
import bench.net.Cluster;
import bench.net.DeliveryCost;
import bench.net.EventLoop;
import bench.net.Network;
import bench.net.Node;
import bench.net.Service;
import bench.net.nemesis.AimedFaults;
import bench.net.nemesis.Fates;
import bench.net.nemesis.FaultTiming;
import bench.net.nemesis.Faults;
import bench.net.nemesis.PlannedKills;
import bench.net.nemesis.WallClocks;
import bench.node.LaunchSpec;
import bench.node.NodeFailure;
import bench.node.live.ProcessNode;
import bench.rules.Rule;
import bench.run.client.Conduct;
import bench.run.client.Interpreter;
import bench.run.client.RpcClient;
import bench.run.closing.ClosingChecks;
import bench.run.closing.RecoveryPhase;
import bench.run.result.Judge;
import bench.run.result.RaftCheck;
import bench.run.result.RequirementChecker;
import bench.run.result.RunResult;
import bench.run.result.ServiceUseChecker;
import bench.run.simulation.StartTimes;
import bench.run.stress.Stress;
import bench.workload.Workload;
import bench.workload.generator.FinalPhase;
import tools.jackson.databind.node.ObjectNode;

/**
 * The parts of one run, connected: nodes, network, services, clients, the nemesis, and the checkers that follow them. A
 * {@link TestRun} or a {@link bench.run.simulation.SteppedRun} decides what happens on it. A node that breaks the run stops its event loop.
 */
public final class Testbed {

    /** How often it looks for crashed nodes. */
    private static final long WATCH_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Ctrl-C reaches nodes and bench at the same time. After this delay even a slow bench knows that it is ending. */
    private static final long CRASH_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** If events are this late, the bench may distort a latency quantile noticeably. */
    private static final long LATE_MILLIS = 5;

    final TestOptions options;
    final Workload workload;
    final Stress stress;
    final EventLoop loop;
    final RandomGenerator random;
    final Fates fates;
    final DeliveryCost deliveryCost;
    public final Network network;
    public final Cluster cluster;
    public final Faults faults;
    final Interpreter interpreter;
    public final History.Recorder recorder = new History.Recorder();

    /** What the run is doing, for a progress notice. */
    String phase = "starting";

    private final Node.Launcher launcher;
    private final boolean isSimulated;
    private final Journal journal;
    private final Fates.Dice serviceDice;
    private final Map<String, Service> services;
    private final Introduction introduction;
    private final Conduct conduct = new Conduct();
    private final SafetyChecker safety;
    private final ServiceUseChecker serviceUse = new ServiceUseChecker();
    private final RaftCheck raft;
    private final ClosingChecks closing;
    private final List<Finding> deafNodes = new ArrayList<>();
    private final List<Finding> notes = new ArrayList<>();
    private final Set<String> crashed = new HashSet<>();

    private final PlannedKills plannedKills;
    private Optional<AimedFaults> aimed = Optional.empty();
    private long lastClient = -1;
    private boolean hasTimeouts = true;

    /** Taken after the clients' last operation, so later messages count only if nodes are allowed to lag. */
    private Network.Stats stats = Network.Stats.NONE;

    private boolean isOver;
    private boolean isCalm;
    private NodeFailure broken;

    /**
     * @param wallClocks  those that the launcher's nodes read
     * @param isSimulated whether time is virtual; then the audit counts, too, which Maelstrom does not have
     */
    public Testbed(
            TestOptions options,
            EventLoop loop,
            Node.Launcher launcher,
            WallClocks wallClocks,
            boolean isSimulated,
            Journal observer) {
        this.raft = new RaftCheck(options, isSimulated);
        Journal journal = raft.besides(observer);
        SplittableRandom seeds = new SplittableRandom(options.seed());
        this.options = options;
        this.workload = options.newWorkload();
        this.loop = loop;
        this.launcher = launcher;
        this.isSimulated = isSimulated;
        this.random = seeds.split();
        this.stress = options.rules().stress();
        this.fates = new Fates(options.latency(), seeds.nextLong());
        fates.delayServices(options.get(TestOption.SERVICE_LATENCY));
        this.deliveryCost =
                new DeliveryCost(
                        isSimulated ? DeliveryCost.NORMAL_NANOS : 0,
                        workload.requests().finalPhase().map(FinalPhase::beginsWith).orElse(_ -> false));
        if (options.follows(Rule.DRAIN_LONG_INBOXES)) {
            deliveryCost.drainLongInboxes();
        }
        this.safety = workload.checkers().safety();
        Journal causalNemesis =
                options.hasPlan() && !options.plan().causalMishaps().isEmpty()
                        ? new CausalNemesis(options, fates)
                        : Journal.NOBODY;
        RecoveryPhase recovery = new RecoveryPhase(loop, options, workload, this::newClient, isSimulated);
        this.closing =
                new ClosingChecks(options, workload, loop, this::newClient, this::endTest, recovery, this::calmDown);
        StartupRequests startupRequests = new StartupRequests();
        Journal ofClosing = closing.journal();
        this.journal =
                (nanos, event) -> {
                    journal.record(nanos, event);
                    causalNemesis.record(nanos, event);
                    if (aimed.isPresent()) {
                        aimed.get().record(nanos, event);
                    }
                    deliveryCost.record(nanos, event);
                    if (!isCalm) { // a repeated request must not make up for what a client has missed
                        safety.record(nanos, event);
                    }
                    serviceUse.record(nanos, event);
                    startupRequests.record(nanos, event);
                    ofClosing.record(nanos, event);
                };
        this.network =
                new Network(loop, fates, deliveryCost, stress.watchNetwork(loop, this.journal, this::hurryClients));
        if (options.follows(Rule.INIT_BEFORE_DELAYED)) {
            network.putInitFirst();
        }
        if (isSimulated && options.follows(Rule.SERVICE_JITTER)) {
            network.addServiceJitter(options.seed());
        }
        this.cluster =
                new Cluster(
                        loop,
                        network,
                        conduct.overhear(launcher, loop),
                        journal,
                        deafNodes::add,
                        this::abort,
                        options.required().isEmpty());
        this.serviceDice = new Fates.Dice(seeds.nextLong());
        this.services = Service.all(serviceDice, stress.lagsSeqKv());
        services.forEach(this::addService);
        this.introduction =
                new Introduction(
                        nodes(), workload, cluster, network, this::newClient, conduct, startupRequests, this::abort);
        this.interpreter =
                new Interpreter(
                        loop,
                        workload,
                        options.settings(),
                        recorder,
                        random,
                        this::newClient,
                        conduct,
                        this.journal,
                        recovery::note);
        this.faults =
                new Faults(
                        loop,
                        nodes(),
                        network,
                        fates,
                        cluster,
                        wallClocks,
                        this::restart,
                        random,
                        stress.redrawsEmptyPartitions(),
                        this::noteFault);
        this.plannedKills = new PlannedKills(loop, target -> faults.begin(FaultType.KILL, target));
        boolean splitsMoves = options.follows(Rule.KILL_INSIDE_MOVE);
        killSwitch()
                .ifPresent(asked ->
                        launcher.connect((id, place) ->
                                (splitsMoves || !place.equals(KillPoint.INSIDE_MOVE)) && asked.kills(id, place)));
    }

    /** Only the runs that can kill inside a step pay for following each one. */
    private Optional<Node.KillSwitch> killSwitch() {
        if (options.hasPlan()) {
            return options.plan().killsInsideSteps() ? Optional.of(plannedKills) : Optional.empty();
        } else if (options.get(TestOption.AIM) && options.nemesis().contains(FaultType.KILL)) {
            return Optional.of((id, place) -> aimed.isPresent() && aimed.get().kills(id, place));
        }
        return Optional.empty();
    }

    /** Processes in real time. In a debugger, they may stand still, and its own output on stdout is no message. */
    public static Testbed live(
            TestOptions options, LaunchSpec launch, Function<String, Path> disks, Journal journal, boolean isDebugged) {
        EventLoop loop = new EventLoop(new EventLoop.Clock.Wall());
        BiConsumer<String, String> log = (node, line) -> journal.record(loop.now(), new Event.Log(node, line));
        Node.Launcher processes = ProcessNode.launcher(loop, launch, disks, log);
        Node.Launcher debugged =
                (id, output) ->
                        processes.launch(
                                id,
                                line -> {
                                    if (line.mistake() == null || line.text().startsWith("{")) {
                                        output.hear(line);
                                    } else {
                                        log.accept(id, line.text());
                                    }
                                });
        Testbed bed = new Testbed(options, loop, isDebugged ? debugged : processes, new WallClocks(), false, journal);
        return isDebugged ? bed.withoutTimeouts() : bed;
    }

    /** Whether a run with these options begins with a partition that separates no nodes. It draws as the run would. */
    public static boolean beginsWithEmptyPartition(TestOptions options) {
        if (options.get(TestOption.NEMESIS).indexOf(FaultType.PARTITION) != 0
                || options.stress()
                || options.has(TestOption.WRITES)) {
            return false;
        }
        RandomGenerator random = new SplittableRandom(options.seed()).split();
        options.newWorkload().requests().official().create(random);
        return Faults.drawPartition(options.get(TestOption.NODES), random).isEmpty();
    }

    /** Lets clients wait for ever. */
    public Testbed withoutTimeouts() {
        hasTimeouts = false;
        return this;
    }

    /** Launches the nodes, and sends them {@code init} and the workload's setup. */
    public void startNodes(Runnable next) {
        Executor beforeSetup = workload.setup().isEmpty() ? Runnable::run : setup -> stress.scheduleSetup(loop, setup);
        if (!isSimulated || !options.follows(Rule.STAGGER_STARTS)) {
            nodes().forEach(this::launch);
            introduction.ofAll((_, init) -> init.run(), beforeSetup, next);
            return;
        }
        Map<String, Long> startNanos = StartTimes.draw(options);
        nodes().forEach(network::awaitStart);
        startNanos.forEach((node, nanos) -> tryToStart(node, () -> launcher.prepare(node, nanos)));
        introduction.ofAll(
                (node, init) ->
                        loop.at(
                                startNanos.get(node),
                                () -> {
                                    launch(node);
                                    init.run();
                                    network.noteStart(node);
                                }),
                beforeSetup,
                next);
    }

    /** Lets the nemesis draw faults while clients work. */
    void drawFaults(long workNanos) {
        long intervalNanos = (long) (options.nemesisIntervalSeconds() * 1e9);
        boolean isChaotic = options.get(TestOption.CHAOS);
        Set<FaultType> timed = options.nemesis();
        if (options.get(TestOption.AIM)) {
            aimed =
                    Optional.of(
                            new AimedFaults(
                                    loop,
                                    nodes(),
                                    faults,
                                    fates,
                                    AimedFaults.AIMABLE.stream().filter(timed::contains).toList(),
                                    FaultTiming.of(loop.now(), workNanos, intervalNanos, isChaotic),
                                    random));
            timed.removeAll(AimedFaults.AIMABLE);
        }
        faults.alternate(timed, intervalNanos, workNanos, isChaotic);
    }

    /** Schedules the faults of a scenario, and the moment from which it goes on with another seed. */
    void scheduleFaults(Plan plan) {
        plan.mishaps().forEach(fates::force);
        for (Plan.FaultChange change : plan.faults()) {
            if (!change.begins()) {
                loop.at(change.nanos(), () -> endPlanned(change.fault()));
            } else if (change.target() instanceof KillPoint point) {
                plannedKills.add(change.nanos(), point);
            } else if (plan.reaches(change.nanos())) {
                loop.at(change.nanos(), () -> faults.begin(change.fault(), change.target()));
            }
        }
        if (plan.fork() != null) {
            loop.at(
                    plan.fork().nanos(),
                    () -> {
                        plannedKills.cancel();
                        faults.stop(FaultType.OF_NEMESIS);
                        fates.fork(plan.fork().seed());
                        serviceDice.reseed(plan.fork().seed());
                    });
        }
    }

    private void endPlanned(FaultType fault) {
        if (fault == FaultType.KILL) {
            List<KillPoint> missed = plannedKills.killOverdue();
            if (!missed.isEmpty() && notes.stream().noneMatch(note -> note.is(Code.KILL_POINT_MISSED))) {
                notes.add(
                        Finding.of(Code.KILL_POINT_MISSED)
                                .at(missed.getFirst().node(), loop.now())
                                .with("point", missed.getFirst().write()));
            }
        }
        faults.end(fault);
    }

    /** Waits a moment, which reveals a node that dies after its last reply. */
    void awaitLateCrashes(Runnable next) {
        stats = network.stats();
        loop.after(
                WATCH_NANOS,
                () -> {
                    abortIfCrashed();
                    if (broken == null) {
                        next.run();
                    }
                });
    }

    void runClosingChecks(Runnable next) {
        closing.run(
                recorder.history(),
                () -> {
                    if (options.follows(Rule.TOLERATE_LAG)) { // catching up is then part of a node's work
                        stats = network.stats();
                    } else if (isCalm) {
                        stats = stats.followedBy(network.stats());
                    }
                    next.run();
                });
    }

    /**
     * Prepares the recovery phase. From now on, a scenario's lines for single messages do nothing. Upstream's test
     * would have ended by now, so a reply to a client that has left no longer makes a node deaf.
     */
    private void calmDown(Runnable next) {
        isCalm = true;
        fates.stopForcing();
        if (options.get(TestOption.CHAOS)) { // its latency is a fault, too, under which nothing may get done
            fates.slowDown(0);
        }
        network.silenceDeparted();
        loop.at(Math.max(loop.now(), network.lastLateNanos()), next);
    }

    /** Runs the event loop until it is stopped, unless a node has broken the run. */
    public void runLoop() {
        if (broken == null) {
            loop.run();
            if (!isOver) {
                abortIfCrashed();
            }
        }
    }

    /** What nodes do from now on is not part of the test, except for their replies to the bench's questions. */
    private void endTest(String nextPhase) {
        isOver = true;
        phase = nextPhase;
        services.values().forEach(Service::stopLagging); // or a stale read would look like a diverged replica
    }

    /** The partial result of a test that will never end because a node is stuck. */
    public RunResult abandon(NodeFailure stuck) {
        noteCrash(stuck.node(), stuck.mistake());
        broken = stuck;
        stats = network.stats();
        return result();
    }

    /** Why the test cannot go on, if a node has broken it. */
    public Optional<NodeFailure> failure() {
        return Optional.ofNullable(broken);
    }

    public RunResult result() {
        History history = recorder.history();
        Network.Stats traffic = stats;
        RequirementChecker requirements =
                new RequirementChecker(
                        options,
                        history,
                        deafNodes,
                        safety,
                        serviceUse,
                        closing.safetyViolations(),
                        closing.recovery());
        boolean auditCounts = isSimulated || options.required().contains(Requirement.SAFETY);
        Map<String, Verdict> counted = new LinkedHashMap<>(auditCounts ? closing.auditVerdicts() : Map.of());
        counted.putAll(closing.progressVerdict());
        Map<String, Verdict> advised = auditCounts ? Map.of() : closing.auditVerdicts();
        TestOptions test = options; // so that the result does not keep the nodes in memory
        RunResult checked =
                new RunResult(
                        test,
                        history,
                        traffic,
                        Stream.of(deafNodes, conduct.kinds(), closing.notes(), notes, lateness())
                                .flatMap(List::stream)
                                .toList(),
                        Optional.empty(),
                        () -> Judge.judge(test, history, traffic, counted, requirements),
                        () -> requirements.advice(advised));
        // A breakdown in the recovery phase must not hide what was wrong before it.
        boolean keepsVerdict = broken == null || isCalm && checked.asVariant().ending() == Status.INVALID;
        return raft.complete(keepsVerdict ? checked : checked.brokenBy(broken));
    }

    /** A note if the machine was too busy for exact latencies. */
    private List<Finding> lateness() {
        long late = loop.lateness().quantileMillis(0.99);
        return broken != null || late < LATE_MILLIS
                ? List.of()
                : List.of(
                        Finding.of(Code.BENCH_LATE)
                                .with("late", late)
                                .with("latest", loop.lateness().quantileMillis(1)));
    }

    List<String> nodes() {
        return options.settings().nodes();
    }

    /** Gives the nodes time to end by themselves, and to write what they have kept so far. */
    void letNodesEnd(Duration timeout) {
        cluster.letEnd(timeout)
                .forEach(node ->
                        notes.add(
                                Finding.of(Code.NODE_NOT_ENDED)
                                        .at(node, loop.now())
                                        .with("seconds", timeout.toSeconds())));
    }

    public void killAll() {
        cluster.killAll();
        launcher.discardPrepared();
    }

    private void launch(String node) {
        tryToStart(node, () -> cluster.start(node));
    }

    private void tryToStart(String node, Runnable start) {
        try {
            start.run();
        } catch (UncheckedIOException e) {
            String reason = String.valueOf(e.getCause().getMessage());
            abort(
                    node,
                    (reason.contains("No such file") ? NodeError.Type.NO_INTERPRETER : NodeError.Type.NOT_STARTED)
                            .with(reason));
        }
    }

    private void addService(String name, Service service) {
        network.add(
                name,
                message -> {
                    ObjectNode reply = service.handle(message.claimedSrc(), message.body().json());
                    if (reply == null) {
                        conduct.note(
                                message.src(),
                                Code.UNKNOWN_REQUEST,
                                message.body().type(),
                                loop.now(),
                                name + ": " + message.text());
                    } else if (network.knows(message.claimedSrc())) {
                        reply.set("in_reply_to", message.body().json().path("msg_id"));
                        network.answer(message, reply);
                    }
                });
    }

    /** Keeps checking for nodes that ended by themselves. They break the test, so it need not go on. */
    public void watch(Runnable afterEachCheck) {
        if (!isOver && !cluster.crashes().isEmpty()) {
            cluster.crashes().forEach(this::noteCrash);
            loop.after(CRASH_NANOS, this::abortIfCrashed);
        }
        afterEachCheck.run();
        loop.after(WATCH_NANOS, () -> watch(afterEachCheck));
    }

    private void abortIfCrashed() {
        cluster.crashes()
                .forEach((node, how) -> {
                    noteCrash(node, how);
                    abort(node, how);
                });
    }

    /** Notes a crash when it is noticed, which is before the test ends. */
    private void noteCrash(String node, NodeError how) {
        if (crashed.add(node)) {
            journal.record(loop.now(), new Event.NodeChange(node, Event.State.CRASHED, how.toString()));
        }
    }

    public RpcClient newClient() {
        return new RpcClient(loop, network, cluster, "c" + ++lastClient, conduct, !hasTimeouts);
    }

    /** Ends the test early. What is left of it says nothing about the nodes. */
    private void abort(String node, NodeError reason) {
        if (broken == null) {
            broken =
                    new NodeFailure(
                            node, reason, cluster.node(node) == null ? Optional.empty() : cluster.node(node).exit());
            stats = network.stats();
            loop.stop();
        }
    }

    private void hurryClients() {
        interpreter.hurry();
    }

    public void noteFault(Event.Fault fault) {
        String f = (fault.begins() ? "start-" : "stop-") + fault.name();
        recorder.add(loop.now(), Op.Type.INFO, Op.NEMESIS, f, fault.target().value(), null, List.of());
        journal.record(loop.now(), fault);
    }

    public void restart(String node) {
        launch(node);
        introduction.of(node);
    }
}
