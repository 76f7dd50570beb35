package bench.run;

import module java.base;
import bench.check.Requirement;
import bench.check.SafetyChecker;
import bench.check.Verdict;
import bench.finding.Code;
import bench.finding.Finding;
import bench.finding.Mistake;
import bench.history.Event;
import bench.history.History;
import bench.history.Journal;
import bench.history.Op;
import bench.net.Cluster;
import bench.net.DeliveryCost;
import bench.net.EventLoop;
import bench.net.Network;
import bench.net.Node;
import bench.net.Service;
import bench.net.nemesis.Fates;
import bench.net.nemesis.Faults;
import bench.net.nemesis.WallClocks;
import bench.node.LaunchSpec;
import bench.node.NodeFailure;
import bench.node.live.ProcessNode;
import bench.rules.Rule;
import bench.run.client.Conduct;
import bench.run.client.Interpreter;
import bench.run.client.RpcClient;
import bench.run.result.Judge;
import bench.run.result.RequirementChecker;
import bench.run.result.RunResult;
import bench.run.result.ServiceUseChecker;
import bench.run.stress.Stress;
import bench.workload.Generator;
import bench.workload.Workload;
import bench.workload.model.Exchange;
import bench.workload.model.QuietRun;
import bench.workload.range.SizedGenerator;
import tools.jackson.databind.node.ObjectNode;

/**
 * Runs one test from the first launch to the last operation. {@link #phases} lists its steps. Everything happens on one
 * event loop, so a phase does not block: it calls the next one when it is done.
 */
public final class TestRun {

    private static final long SECOND_NANOS = 1_000_000_000L;
    /** The quiet period between the last fault and the final operations. */
    public static final long RECOVERY_NANOS = 10 * SECOND_NANOS;
    private static final long FINAL_LIMIT_NANOS = 10 * SECOND_NANOS;
    /** With {@code --writes}, faults outlast the last write by a usual timeout, so that it joins the backlog. */
    private static final long FAULT_TAIL_NANOS = 2 * SECOND_NANOS;
    /** Ctrl-C reaches nodes and bench at the same time. After this delay even a slow bench knows that it is ending. */
    private static final long CRASH_NANOS = 2 * SECOND_NANOS;
    private static final long WATCH_NANOS = SECOND_NANOS / 10;
    /** A slow program takes a tenth of a second for them. */
    private static final int OPERATIONS_A_REPORT = 150;

    /** If events are this late, the bench may distort a latency quantile noticeably. */
    private static final long LATE_MILLIS = 5;

    /** Calibrated on the real Maelstrom. */
    public static final long SIMULATED_DELIVERY_NANOS = 300_000;

    private final TestOptions options;
    private final Workload workload;
    private final EventLoop loop;
    private final Node.Launcher launcher;
    private final Observer observer;
    private final boolean isSimulated;
    private final Journal journal;
    private final Fates fates;
    private final Stress stress;
    private final DeliveryCost deliveryCost;
    final Network network;
    final Cluster cluster;
    private final RandomGenerator random;
    private final Fates.Dice serviceDice;
    private final Map<String, Service> services;
    final History.Recorder recorder = new History.Recorder();
    private final List<Finding> deafNodes = new ArrayList<>();
    private final Conduct conduct = new Conduct();
    private final SafetyChecker safety;
    private final ServiceUseChecker serviceUse = new ServiceUseChecker();
    private final List<Finding> notes = new ArrayList<>();
    private final Set<String> crashed = new HashSet<>();
    private final Introduction introduction;
    private final Interpreter interpreter;
    private final ClosingChecks closing;
    final Faults faults;
    private Generator generator;
    private Consumer<QuietRun.Transport> quietClient;
    private long lastClient = -1;
    private boolean isPatient;
    private String phase = "starting";
    private long nextReportNanos;
    private int reportedOperations;
    private Network.Stats stats = Network.Stats.NONE;
    private boolean over;
    private NodeFailure broken;

    public interface Observer {

        Observer NOBODY = new Observer() { };

        /**
         * Called once a second of the test's own time, and more often if clients are busy. It is told how many
         * operations have begun or ended so far.
         */
        default void progress(String phase, long seconds, int operations) {
        }
    }

    /** One step of a test. It calls {@code next} when it is done, which may be much later. */
    private interface Phase {
        void run(Runnable next);
    }

    /** @param isSimulated whether time is virtual; then the audit counts, too, which Maelstrom does not have */
    public TestRun(TestOptions options, EventLoop loop, Node.Launcher launcher, boolean isSimulated, Journal journal,
                   Observer observer) {
        this(options, loop, launcher, new WallClocks(), isSimulated, journal, observer);
    }

    /** @param wallClocks those that the launcher's nodes read */
    TestRun(TestOptions options, EventLoop loop, Node.Launcher launcher, WallClocks wallClocks, boolean isSimulated,
            Journal journal, Observer observer) {
        SplittableRandom seeds = new SplittableRandom(options.seed());
        this.options = options;
        this.workload = options.newWorkload();
        this.quietClient = nodes -> options.newQuietRun().drive(nodes);
        this.loop = loop;
        this.launcher = launcher;
        this.observer = observer;
        this.isSimulated = isSimulated;
        this.random = seeds.split();
        this.stress = Stress.of(options);
        this.fates = new Fates(options.latency(), seeds.nextLong());
        fates.delayServices(options.get(TestOption.SERVICE_LATENCY));
        this.deliveryCost = new DeliveryCost(isSimulated ? SIMULATED_DELIVERY_NANOS : 0, workload::beginsFinalPhase);
        if (options.follows(Rule.DRAIN_LONG_INBOXES)) {
            deliveryCost.drainLongInboxes();
        }
        this.safety = workload.safetyChecker();
        Journal causalNemesis = options.hasPlan() && !options.plan().causalMishaps().isEmpty()
                ? new CausalNemesis(options, fates) : Journal.NOBODY;
        this.closing = new ClosingChecks(options, workload, loop, this::newClient, this::endTest);
        Journal ofClosing = closing.journal();
        this.journal = (nanos, event) -> {
            journal.record(nanos, event);
            causalNemesis.record(nanos, event);
            deliveryCost.record(nanos, event);
            safety.record(nanos, event);
            serviceUse.record(nanos, event);
            ofClosing.record(nanos, event);
        };
        this.network = new Network(loop, fates, deliveryCost, stress.watchNetwork(this.journal, this::hurryClients));
        this.cluster = new Cluster(loop, network, conduct.overhear(launcher, loop), journal, deafNodes::add,
                this::abort, options.required().isEmpty());
        this.serviceDice = new Fates.Dice(seeds.nextLong());
        this.services = Service.all(serviceDice, stress.lagsSeqKv());
        services.forEach(this::addService);
        this.introduction = new Introduction(nodes(), workload, cluster, this::newClient, conduct, this::abort);
        this.interpreter = new Interpreter(loop, workload, options.settings(), recorder, random, this::newClient,
                conduct, this.journal);
        this.faults = new Faults(loop, nodes(), network, fates, cluster, wallClocks, this::restart, random,
                stress.redrawsEmptyPartitions(), this::noteFault);
    }

    /**
     * A test of processes in real time.
     *
     * @param launch how a node is started
     * @param disks  the folder of each node, by its name
     */
    public static TestRun live(TestOptions options, LaunchSpec launch, Function<String, Path> disks, Journal journal,
                               Observer observer) {
        EventLoop loop = new EventLoop(new EventLoop.Clock.Wall());
        Node.Launcher launcher = ProcessNode.launcher(loop, launch, disks,
                (node, line) -> journal.record(loop.now(), new Event.Log(node, line)));
        return new TestRun(options, loop, launcher, false, journal, observer);
    }

    /** Whether a run with these options begins with a partition that separates no nodes. It draws as the run would. */
    public static boolean beginsWithEmptyPartition(TestOptions options) {
        if (options.get(TestOption.NEMESIS).indexOf("partition") != 0 || options.stress()
                || options.has(TestOption.WRITES)) {
            return false;
        }
        RandomGenerator random = new SplittableRandom(options.seed()).split();
        options.newWorkload().generator(random);
        return Faults.drawPartition(options.get(TestOption.NODES), random).isEmpty();
    }

    /** Whether all messages of a scenario take the same time, apart from its mishaps. */
    public static boolean hasFixedLatency(TestOptions scenario) {
        return scenario.latency().distribution() == Fates.Latency.Distribution.CONSTANT && scenario.plan().faults()
                .stream().noneMatch(change -> change.fault().equals("reorder") || change.fault().equals("slow"));
    }

    /** How long a simulated message between nodes takes at least. */
    static long minTransitNanos(TestOptions options) {
        Fates.Latency latency = options.latency();
        return SIMULATED_DELIVERY_NANOS + (latency.distribution() != Fates.Latency.Distribution.CONSTANT ? 0
                : TimeUnit.MILLISECONDS.toNanos(latency.meanMillis()));
    }

    /** The same test, whose clients wait for ever. */
    public TestRun withoutTimeouts() {
        isPatient = true;
        return this;
    }

    /** Lets this client choose the requests of a quiet run, once the nodes have started. */
    public TestRun drivenBy(Consumer<QuietRun.Transport> client) {
        quietClient = client;
        return this;
    }

    /** Runs the test to its end. It never leaves a node running. */
    public RunResult run() {
        return run(Duration.ZERO);
    }

    /** The same, but at the end nodes have this long to end by themselves, and to write what they have kept so far. */
    public RunResult run(Duration farewell) {
        try {
            watch();
            if (options.isQuietRun() && !options.hasPlan()) {
                runQuietly();
            } else {
                complete(phases());
            }
            if (farewell.isPositive()) {
                cluster.letEnd(farewell).forEach(node -> notes.add(Finding.of(Code.NODE_NOT_ENDED)
                        .at(node, loop.now()).with("seconds", farewell.toSeconds())));
            }
        } finally {
            killAll();
        }
        return result();
    }

    /** The steps of a test. A replay has its operations and faults in its plan; otherwise they are drawn. */
    private List<Phase> phases() {
        List<Phase> phases = new ArrayList<>();
        phases.add(this::startNodes);
        if (options.hasPlan()) {
            phases.add(this::replay);
        } else if (options.has(TestOption.WRITES)) {
            phases.addAll(sizedPhases());
        } else {
            int extraRounds = stress.extraRounds(workload);
            for (int round = 0; round <= extraRounds; round++) {
                boolean isLast = round == extraRounds;
                phases.add(next -> work(isLast, next));
                phases.add(this::heal);
                if (workload.finalGenerator() != null) {
                    phases.add(this::recover);
                    phases.add(next -> finalOperations(() -> stress.finalGenerator(workload), true, next));
                }
            }
        }
        phases.add(this::awaitLateCrashes);
        phases.add(this::close);
        return phases;
    }

    /** The steps of a run with {@code --writes}, from the first operation to the last. */
    private List<Phase> sizedPhases() {
        SizedGenerator sized = new SizedGenerator(workload, options.settings(), options.get(TestOption.WRITES),
                options.hotNode(), random);
        generator = options.chosen(sized);
        options.hotNode().ifPresent(node -> faults.aimPartitionsAt(node, nodes()));
        return List.of(next -> work(true, next),
                next -> loop.after(options.nemesis().isEmpty() ? 0 : FAULT_TAIL_NANOS, next),
                this::heal,
                next -> sized.finalReads().ifPresentOrElse(
                        reads -> recover(() -> finalOperations(() -> reads, false, next)), next));
    }

    /** The model chooses each request when it has the reply to the last one. */
    private void runQuietly() {
        complete(List.of(this::startNodes));
        if (broken != null) {
            return;
        }
        phase = "working";
        quietClient.accept((pause, node, request) -> {
            Plan.Call call = new Plan.Call(loop.now() + pause.toNanos(), node, 0, request);
            int begin = recorder.size();
            complete(List.of(next -> interpreter.play(List.of(call), next)));
            return broken == null ? Optional.of(Exchange.of(node, recorder.get(begin), recorder.last()))
                    : Optional.empty();
        });
        complete(List.of(this::awaitLateCrashes));
    }

    /** Returns when these phases are done, or a node has broken the test. */
    private void complete(List<Phase> phases) {
        if (broken == null) {
            runInOrder(phases.iterator());
        }
        if (broken == null) {
            loop.run();
            if (!over) {
                cluster.crashes().forEach(this::crashed);
            }
        }
    }

    private void runInOrder(Iterator<Phase> phases) {
        if (phases.hasNext()) {
            phases.next().run(() -> runInOrder(phases));
        } else {
            loop.stop();
        }
    }

    /** Launches the nodes, and sends them {@code init} and the workload's setup. */
    void startNodes(Runnable next) {
        Executor beforeSetup = workload.setup() == null ? Runnable::run : setup -> stress.scheduleSetup(loop, setup);
        if (!isSimulated || !options.follows(Rule.STAGGER_STARTS)) {
            nodes().forEach(this::launch);
            introduction.ofAll((_, init) -> init.run(), beforeSetup, next);
            return;
        }
        Map<String, Long> startNanos = StartTimes.draw(options);
        nodes().forEach(network::awaitStart);
        startNanos.forEach((node, nanos) -> tryToStart(node, () -> launcher.prepare(node, nanos)));
        introduction.ofAll((node, init) -> loop.at(startNanos.get(node), () -> {
            launch(node);
            init.run();
            network.noteStart(node);
        }), beforeSetup, next);
    }

    /** Lets clients work while the nemesis injects faults. */
    private void work(boolean isLastRound, Runnable next) {
        phase = "working";
        if (generator == null) { // it goes on from round to round
            generator = options.chosen(stress.generator(workload, random));
        }
        fates.delay(stress.messageDelays(random));
        long limitNanos = options.timeLimitSeconds() * SECOND_NANOS;
        long workNanos = isLastRound ? limitNanos : stress.extraRoundNanos(random, limitNanos);
        faults.alternate(options.nemesis(), (long) (options.nemesisIntervalSeconds() * SECOND_NANOS), workNanos,
                options.get(TestOption.CHAOS));
        if (options.rate() == 0) {
            loop.after(workNanos, next);
        } else {
            interpreter.run(generator, stress.stagger(random, (long) (1e9 / options.rate())), workNanos, next);
        }
    }

    private void heal(Runnable next) {
        phase = "recovering";
        faults.stop(options.nemesis());
        fates.delay(Fates.Delays.NONE);
        next.run();
    }

    private void recover(Runnable next) {
        loop.after(stress.recoveryNanos(), next);
    }

    /** Runs the final operations, and once more if they failed when the simulated services were too slow. */
    private void finalOperations(Supplier<Generator> generators, boolean mayRetry, Runnable next) {
        phase = "final reads";
        Generator finals = generators.get();
        interpreter.run(finals, stress.stagger(random, 0), FINAL_LIMIT_NANOS, () -> {
            if (mayRetry && !finals.isDone() && deliveryCost.mayHaveCausedFailure()) {
                finalOperations(generators, false, next);
            } else {
                next.run();
            }
        });
    }

    private void replay(Runnable next) {
        phase = "working";
        Plan plan = options.plan();
        plan.mishaps().forEach(fates::force);
        for (Plan.FaultChange change : plan.faults()) {
            if (!change.begins()) {
                loop.at(change.nanos(), () -> faults.end(change.fault()));
            } else if (plan.reaches(change.nanos())) {
                loop.at(change.nanos(), () -> faults.begin(change.fault(), change.target()));
            }
        }
        if (plan.fork() != null) {
            loop.at(plan.fork().nanos(), () -> {
                faults.stop(Faults.NAMES);
                fates.fork(plan.fork().seed());
                serviceDice.reseed(plan.fork().seed());
            });
        }
        long lastHealNanos = plan.faults().stream().filter(change -> !change.begins())
                .mapToLong(Plan.FaultChange::nanos).max().orElse(0);
        BiConsumer<List<Plan.Call>, Runnable> player = options.isQuietRun() ? this::playOneAtATime : interpreter::play;
        player.accept(plan.calls(), () -> {
            if (lastHealNanos > loop.now() && workload.audit(recorder.history()) != null) {
                loop.at(lastHealNanos, next); // replicas cannot converge before that
            } else if (options.follows(Rule.OPTIONAL_FINAL_READS) && !plan.endsWithFinalRead()) {
                loop.at(lastHealNanos, () -> recover(next)); // such a scenario need not have a final phase
            } else {
                next.run();
            }
        });
    }

    /** A call of a quiet run waits for the reply to the one before it, also if the node has become slower. */
    private void playOneAtATime(List<Plan.Call> calls, Runnable done) {
        if (calls.isEmpty()) {
            done.run();
        } else {
            interpreter.play(calls.subList(0, 1), () -> playOneAtATime(calls.subList(1, calls.size()), done));
        }
    }

    /** Waits a moment, which reveals a node that dies after its last reply. */
    private void awaitLateCrashes(Runnable next) {
        stats = network.stats();
        loop.after(WATCH_NANOS, () -> {
            cluster.crashes().forEach(this::crashed);
            next.run();
        });
    }

    private void close(Runnable next) {
        if (broken == null) {
            closing.run(recorder.history(), () -> {
                stats = options.follows(Rule.TOLERATE_LAG) ? network.stats() : stats;
                next.run();
            });
        } else {
            next.run();
        }
    }

    /** What nodes do from now on is not part of the test, except for their replies to the bench's questions. */
    private void endTest(String nextPhase) {
        over = true;
        phase = nextPhase;
        services.values().forEach(Service::stopLagging); // or a stale read would look like a diverged replica
    }

    /** The partial result of a test that will never end because a node is stuck. */
    RunResult abandon(NodeFailure stuck) {
        noteCrash(stuck.node(), stuck.mistake());
        broken = stuck;
        stats = network.stats();
        return result();
    }

    /** Why the test cannot go on, if a node has broken it. */
    Optional<NodeFailure> failure() {
        return Optional.ofNullable(broken);
    }

    RunResult result() {
        History history = recorder.history();
        Network.Stats traffic = stats;
        RequirementChecker requirements = new RequirementChecker(options, history, deafNodes, safety, serviceUse,
                closing.safetyViolations());
        boolean auditCounts = isSimulated || options.required().contains(Requirement.SAFETY);
        Map<String, Verdict> counted = new LinkedHashMap<>(auditCounts ? closing.auditVerdicts() : Map.of());
        counted.putAll(closing.progressVerdict());
        Map<String, Verdict> advised = auditCounts ? Map.of() : closing.auditVerdicts();
        TestOptions test = options; // so that the result does not keep the nodes in memory
        return new RunResult(test, history, traffic,
                Stream.of(deafNodes, conduct.kinds(), closing.notes(), notes, lateness()).flatMap(List::stream)
                        .toList(), failure(),
                () -> Judge.judge(test, history, traffic, counted, requirements), () -> requirements.advice(advised));
    }

    /** A note if the machine was too busy for exact latencies. */
    private List<Finding> lateness() {
        long late = loop.lateness().quantileMillis(0.99);
        return broken != null || late < LATE_MILLIS ? List.of() : List.of(
                Finding.of(Code.BENCH_LATE).with("late", late).with("latest", loop.lateness().quantileMillis(1)));
    }

    private List<String> nodes() {
        return options.settings().nodes();
    }

    void killAll() {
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
            abort(node, (reason.contains("No such file") ? Mistake.Type.NO_INTERPRETER : Mistake.Type.NOT_STARTED)
                    .with(reason));
        }
    }

    private void addService(String name, Service service) {
        network.add(name, message -> {
            ObjectNode reply = service.handle(message.claimedSrc(), message.body().json());
            if (reply == null) {
                conduct.note(message.src(), Code.UNKNOWN_REQUEST, message.body().type(),
                        loop.now(), name + ": " + message.text());
            } else if (network.knows(message.claimedSrc())) {
                reply.set("in_reply_to", message.body().json().path("msg_id"));
                network.answer(message, reply);
            }
        });
    }

    /** Checks for nodes that ended by themselves. They break the test, and waiting for its end would be pointless. */
    void watch() {
        if (!over && !cluster.crashes().isEmpty()) {
            cluster.crashes().forEach(this::noteCrash);
            loop.after(CRASH_NANOS, () -> cluster.crashes().forEach(this::crashed));
        }
        if (loop.now() >= nextReportNanos || recorder.size() >= reportedOperations + OPERATIONS_A_REPORT) {
            observer.progress(phase, loop.now() / SECOND_NANOS, recorder.size());
            nextReportNanos = (loop.now() / SECOND_NANOS + 1) * SECOND_NANOS;
            reportedOperations = recorder.size();
        }
        loop.after(WATCH_NANOS, this::watch);
    }

    void crashed(String node, Mistake how) {
        noteCrash(node, how);
        abort(node, how);
    }

    /** Notes a crash when it is noticed, which is before the test ends. */
    private void noteCrash(String node, Mistake how) {
        if (crashed.add(node)) {
            journal.record(loop.now(), new Event.NodeChange(node, Event.State.CRASHED, how.toString()));
        }
    }

    RpcClient newClient() {
        return new RpcClient(loop, network, cluster, "c" + ++lastClient, conduct, isPatient);
    }

    /** Ends the test early. What is left of it says nothing about the nodes. */
    private void abort(String node, Mistake reason) {
        if (broken == null) {
            broken = new NodeFailure(node, reason,
                    cluster.node(node) == null ? Optional.empty() : cluster.node(node).exit());
            stats = network.stats();
            loop.stop();
        }
    }

    private void hurryClients() {
        interpreter.hurry();
    }

    void noteFault(Event.Fault fault) {
        String f = (fault.begins() ? "start-" : "stop-") + fault.fault();
        recorder.add(loop.now(), Op.Type.INFO, Op.NEMESIS, f, fault.target().value(), null, List.of());
        journal.record(loop.now(), fault);
    }

    void restart(String node) {
        launch(node);
        introduction.of(node);
    }
}
