package bench.engine.sim;

import module java.base;
import bench.base.Context;
import bench.base.Lazy;
import bench.base.io.FileTree;
import bench.engine.Engine.Request;
import bench.engine.sim.NodeRuntime.PatchedGo;
import bench.engine.sim.NodeRuntime.Preloaded;
import bench.engine.sim.NodeRuntime.Unsupported;
import bench.finding.NodeError;
import bench.history.Event;
import bench.history.Journal;
import bench.history.format.Json;
import bench.net.Message;
import bench.node.LaunchSpec;
import bench.node.NodeContext;
import bench.node.NodeDisks;
import bench.node.NodeFactory;
import bench.node.NodeFailure;
import bench.node.SimulatedNode;
import bench.node.external.ExternalSimNode;
import bench.node.go.GoPatchException;
import bench.node.go.GoRuntimeProcess;
import bench.node.go.PatchedGoBuild;
import bench.node.go.StallingBuild;
import bench.node.preload.ShimBuild;
import bench.program.BuildException;
import bench.program.Builder;
import bench.program.ElfFile;
import bench.program.NotSimulatableException;
import bench.program.Program;
import bench.program.go.GoBuildInfo;
import bench.rules.Rule;
import bench.run.Plan;
import bench.run.Simulator;
import bench.run.TestOptions;
import bench.run.TestRun;
import bench.run.result.RunResult;

/**
 * Simulates programs in any language. Before the first test of a program, a trial starts one node, and sees whether it
 * answers in virtual time, and which process does. Often that is not the one that was started: {@code npx tsx node.ts}
 * starts others before it, and {@code python3} may be a script that looks for the right Python. Then nodes are started
 * as that process, which is faster.
 */
public final class SimulationProbe {

    /** A program starts a program that starts a program. */
    private static final int MAX_TRIALS = 4;

    /**
     * How long a node in Go may compute before its first answer. One that loops until another goroutine has done its
     * part waits for ever if a clock is inside, because one goroutine runs at a time; but a library suits it. A loop
     * that has not ended with the library after the same time waits for a later message, which it would never get.
     */
    private static final Duration CLOCK_PATIENCE = Duration.ofSeconds(3);

    private static final String FIRST_ANSWER = "waiting for a first answer of the node";

    private static final String POLLING_ADVICE =
            " In virtual time, a thread that polls keeps the others from running. "
                    + "Let it block or sleep: in Rust, for example, use recv_timeout instead of try_recv.";

    static final Plan NOTHING = new Plan(List.of(), List.of(), List.of(), null);

    private final Builder builder;
    private final Map<Tried, NodeRuntime> known = new HashMap<>();

    /** By the ordinary build, the lines at which goroutines stall, and whether it reports syncs. */
    private final Map<List<Object>, LaunchSpec> goVariants = new HashMap<>();

    private final Supplier<Path> reportingLibrary;

    /** A program, and when its file was written: somebody may rebuild it between two tests. */
    private record Tried(LaunchSpec launch, FileTime written) {

        private static Tried of(LaunchSpec launch) {
            return new Tried(launch, FileTree.lastModified(launch.program()));
        }
    }

    /** Why a Go program cannot use the patched runtime, and whether it has looped with it. */
    private record Unpatched(String reason, boolean hasLooped) {

        private Unpatched(GoPatchException cause) {
            this(cause.getMessage(), false);
        }

        private Unpatched(NodeFailure silence) {
            this(
                    "with that runtime, it " + silence.firstClause(),
                    silence.kind() == NodeFailure.Kind.LOOP || silence.kind() == NodeFailure.Kind.OVERLOAD);
        }
    }

    public SimulationProbe(Builder builder) {
        this.builder = builder;
        this.reportingLibrary = new Lazy<>(() -> new ShimBuild(builder.context(), builder.cache()).reportingSyncs());
    }

    public Builder builder() {
        return builder;
    }

    public NodeFactory nodesOf(PatchedGo go, List<String> stallAt) {
        return byDisk(reportsSyncs -> ExternalSimNode.patchedGo(launchOf(go, stallAt, reportsSyncs)));
    }

    public NodeFactory nodesOf(Preloaded process) {
        return byDisk(reportsSyncs -> ExternalSimNode.preloaded(process.launch(), libraryOf(process, reportsSyncs)));
    }

    /** Only a node that can lose power gets the build that reports syncs, also within one search. */
    private static NodeFactory byDisk(Function<Boolean, NodeFactory> byReports) {
        NodeFactory ordinary = byReports.apply(false);
        Supplier<NodeFactory> reporting = new Lazy<>(() -> byReports.apply(true));
        return ordinary.madeBy(around -> (around.lossyDisk().isPresent() ? reporting.get() : ordinary).create(around));
    }

    /** How to start a build of the program whose goroutines stall at these lines, if there are any. */
    public synchronized LaunchSpec launchOf(PatchedGo go, List<String> stallAt, boolean reportsSyncs) {
        if (stallAt.isEmpty() && !reportsSyncs) {
            return go.launch();
        }
        Context context = builder.context();
        return goVariants.computeIfAbsent(
                List.of(Tried.of(go.launch()), stallAt, reportsSyncs),
                _ ->
                        go.launch()
                                .of(
                                        stallAt.isEmpty()
                                                ? PatchedGoBuild.onPath(context, builder.cache())
                                                        .buildReportingSyncs(go.source())
                                                : new StallingBuild(context, builder.cache(), go.source())
                                                        .build(stallAt, reportsSyncs)));
    }

    public Path libraryOf(Preloaded process, boolean reportsSyncs) {
        return reportsSyncs ? reportingLibrary.get() : process.library();
    }

    /** Has a silent program tried again, since the user may fix it. A fixed Go package is known by its newer build. */
    public synchronized void forgetIfSilent(Request request, NodeRuntime runtime) {
        if (runtime.silence().isPresent() && !(request.program() instanceof Program.GoPackage)) {
            known.values().remove(runtime);
        }
    }

    /** How the nodes run if each is a process. */
    public synchronized NodeRuntime runtime(Request request) {
        TestOptions options = request.options();
        if (!(request.program() instanceof Program.GoPackage source)) {
            return remember(request.launch(builder), launch -> probe(launch, options, Optional.empty()));
        }
        NodeRuntime patched;
        try {
            patched = probePatched(request.launchWithClock(builder.context()), source, options);
        } catch (GoPatchException e) { // an error in the source ends the command here, in the ordinary build
            return remember(request.launch(builder), launch -> probe(launch, options, Optional.of(new Unpatched(e))));
        }
        if (patched.silence().isEmpty()) {
            return patched;
        }
        // What keeps the patched runtime from working may not matter to a library. If it does, the first reason stands.
        return remember(
                request.launch(builder),
                launch -> {
                    NodeRuntime other = probe(launch, options, patched.silence().map(Unpatched::new));
                    return other instanceof Unsupported || other.silence().isPresent() ? patched : other;
                });
    }

    /** An unsupported program is tried again, because the user may install what is missing. */
    private NodeRuntime remember(LaunchSpec launch, Function<LaunchSpec, NodeRuntime> probe) {
        Tried program = Tried.of(launch);
        NodeRuntime runtime = known.containsKey(program) ? known.get(program) : probe.apply(launch);
        if (!(runtime instanceof Unsupported)) {
            known.put(program, runtime);
        }
        return runtime;
    }

    private NodeRuntime probePatched(LaunchSpec built, Program.GoPackage source, TestOptions options) {
        return remember(
                GoRuntimeProcess.withFixedSettings(built),
                launch -> {
                    Trial trial = new Trial(ExternalSimNode.patchedGo(launch), options, shortPatience(), FIRST_ANSWER);
                    return new PatchedGo(source, launch, trial.failure(1).filter(trial::persistsWithNeighbours));
                });
    }

    /** @param source why Go source cannot use the patched runtime; empty if --bin names something else */
    private NodeRuntime probe(LaunchSpec typed, TestOptions options, Optional<Unpatched> source) {
        LaunchSpec launch = typed;
        String subject = "";
        for (int i = 0; i < MAX_TRIALS; i++) {
            Optional<Unpatched> unpatched = i == 0 ? source : Optional.empty();
            if (unpatched.isEmpty() && isPatchable(launch)) {
                try {
                    NodeRuntime patched = rebuiltWithClock(launch, options);
                    if (patched.silence().isEmpty()) {
                        return patched;
                    }
                    unpatched = patched.silence().map(Unpatched::new);
                } catch (GoPatchException e) {
                    unpatched = Optional.of(new Unpatched(e));
                }
            }
            Optional<String> whyUnpatched = unpatched.map(Unpatched::reason);
            Path library;
            try {
                library = new ShimBuild(builder.context(), builder.cache()).library().file();
                launch = dynamic(launch);
            } catch (NotSimulatableException e) {
                return unsupported(subject, whyUnpatched, e.getMessage());
            }
            NodeFactory nodes = ExternalSimNode.preloaded(launch, library);
            Trial trial =
                    unpatched.filter(Unpatched::hasLooped).isEmpty()
                            ? new Trial(nodes, options)
                            : new Trial(
                                    nodes,
                                    options,
                                    shortPatience(),
                                    "trying the looping node with the preloaded library");
            Optional<NodeFailure> broken = trial.failure(1);
            if (broken.isEmpty()) {
                return fastest(launch, trial, library, options, whyUnpatched);
            } else if (!broken.get().isUnproven()) {
                return new Preloaded(
                        launch, library, launch, whyUnpatched, broken.filter(trial::persistsWithNeighbours));
            } else if (broken.get().reader().isEmpty()) {
                String advice = broken.get().mistake().type() == NodeError.Type.LONG_TURN ? POLLING_ADVICE : "";
                return unsupported(subject, whyUnpatched, broken.get().reason() + advice);
            }
            launch = broken.get().reader().get();
            subject = "starts " + launch.program().getFileName() + ", which ";
        }
        return new Unsupported("starts one program after the other");
    }

    /** Starts nodes as the process that has answered, if that works without the command that started it. */
    private Preloaded fastest(
            LaunchSpec command, Trial trial, Path library, TestOptions options, Optional<String> whyUnpatched) {
        LaunchSpec answering = trial.answering.orElse(command);
        if (answering.words().equals(command.words())) {
            return new Preloaded(command, library, answering, whyUnpatched, Optional.empty());
        }
        boolean needsCommand =
                new OwnLaunchers(builder.context()).precede(answering, command, trial.replaced)
                        || new Trial(ExternalSimNode.preloaded(answering, library), options).failure(1).isPresent();
        String why =
                whyUnpatched.orElse("another program starts the node. Name the node's source, as in --bin ./cmd/node");
        return new Preloaded(
                needsCommand ? command : answering,
                library,
                answering,
                isPatchable(answering) ? Optional.of(why) : Optional.empty(),
                Optional.empty());
    }

    /** Joins the reasons why a program can use neither the patched runtime, if it is in Go, nor the library. */
    private static Unsupported unsupported(String subject, Optional<String> whyUnpatched, String whyNoLibrary) {
        return new Unsupported(
                subject
                        + whyUnpatched
                                .map("cannot use the patched Go runtime: %s\nWithout that runtime, it "::formatted)
                                .orElse("")
                        + whyNoLibrary);
    }

    private Duration shortPatience() {
        return Collections.min(List.of(CLOCK_PATIENCE, builder.context().patience()));
    }

    /** Whether Go has built the program. One with the race detector is meant for real time. */
    private static boolean isPatchable(LaunchSpec launch) {
        return goProgram(launch).filter(program -> !program.looksForRaces()).isPresent();
    }

    private static Optional<GoBuildInfo> goProgram(LaunchSpec launch) {
        try {
            return GoBuildInfo.of(launch.program());
        } catch (IOException e) {
            return Optional.empty(); // it can be started and not read
        }
    }

    /**
     * Builds a Go program again, with the patched runtime, and tries it.
     *
     * @throws GoPatchException if its source is not the same any more, or it does not build
     */
    private NodeRuntime rebuiltWithClock(LaunchSpec launch, TestOptions options) {
        GoBuildInfo program = goProgram(launch).orElseThrow();
        if (!program.isCurrent()) {
            throw new GoPatchException(program.whyNotCurrent(builder.context()));
        }
        Path patched = PatchedGoBuild.onPath(builder.context(), builder.cache()).build(program.program());
        return probePatched(launch.of(patched), program.program(), options);
    }

    /**
     * Builds a program in Go again, so that a library can be loaded into it, if its source is still the same.
     *
     * @throws NotSimulatableException if no library can be loaded into the program
     */
    private LaunchSpec dynamic(LaunchSpec launch) {
        try {
            Path file = launch.program();
            Optional<GoBuildInfo> program = GoBuildInfo.of(file);
            if (program.filter(GoBuildInfo::looksForRaces).isPresent()) {
                throw new NotSimulatableException(
                        "looks for data races, and virtual time has none: there, one thread runs at a time");
            } else if (!ElfFile.isStatic(file)) {
                return launch;
            } else if (program.filter(GoBuildInfo::isCurrent).isEmpty()) {
                throw new NotSimulatableException(
                        "is linked statically, and virtual time needs a program that loads shared libraries"
                                + (program.isEmpty() ? ": link it dynamically" : ""));
            }
            Path built = builder.dynamicallyLinked(program.get().program());
            if (ElfFile.isStatic(built)) {
                throw new NotSimulatableException(
                        "is linked statically even with cgo, and virtual time needs a program that loads "
                                + "shared libraries: check its -ldflags");
            }
            return launch.of(built);
        } catch (BuildException e) {
            throw new NotSimulatableException(
                    "has to be built for virtual time, which fails: " + e.getMessage().lines().findFirst().orElse(""));
        } catch (IOException e) {
            return launch; // it can be started and not read; the trial shows what it is
        }
    }

    /** A run without any operation. One node is quicker than all, but some programs end if they have no neighbours. */
    private final class Trial {

        private final NodeFactory factory;
        private final TestOptions options;
        private final Duration patience;
        private final String activity;
        private Optional<LaunchSpec> answering = Optional.empty();
        private List<LaunchSpec> replaced = List.of();

        private Trial(NodeFactory factory, TestOptions options) {
            this(factory, options, builder.context().patience(), FIRST_ANSWER);
        }

        private Trial(NodeFactory factory, TestOptions options, Duration patience, String activity) {
            this.factory = factory;
            this.options = options;
            this.patience = patience;
            this.activity = activity;
        }

        private boolean persistsWithNeighbours(NodeFailure alone) {
            int nodes = options.settings().nodes().size();
            return nodes == 1 || alone.isUnproven() || failure(nodes).isPresent();
        }

        /**
         * Why the program may not work in virtual time. Nodes get the workload's setup only after all
         * have answered init, so a mistake from then on is their own, and the test will show it.
         */
        private Optional<NodeFailure> failure(int nodes) {
            Set<String> requestTypes = ConcurrentHashMap.newKeySet();
            Optional<NodeFailure> broken =
                    run(
                                    nodes,
                                    (_, event) -> {
                                        if (event instanceof Event.Send send && Message.isClient(send.src())) {
                                            requestTypes.add(Json.tree(send.body()).path("type").asString(""));
                                        }
                                    })
                            .failure();
            boolean gotSetup =
                    options.newWorkload()
                            .setup()
                            .filter(setup -> requestTypes.contains(setup.path("type").asString()))
                            .isPresent();
            return broken.filter(failure -> failure.isUnproven() || !gotSetup);
        }

        private RunResult run(int nodes, Journal journal) {
            TestOptions idle =
                    options.withNodes(options.settings().nodes().subList(0, nodes))
                            .withPlan(NOTHING)
                            .waiving(
                                    Rule
                                            .STAGGER_STARTS); // staggered starts would let timers fire, and their bugs
                                                              // count here
            try (NodeDisks disks = NodeDisks.temporary();
                    var _ = builder.context().activities().begin(activity)) {
                return Simulator.run(
                        idle, factory.madeBy(this::overheard), disks::of, journal, TestRun.Observer.NOBODY, patience);
            }
        }

        private SimulatedNode overheard(NodeContext around) {
            ExternalSimNode[] node = new ExternalSimNode[1];
            node[0] =
                    (ExternalSimNode)
                            factory.create(
                                    around.with(line -> {
                                        answering = node[0].answering();
                                        replaced = node[0].replaced();
                                        around.output().hear(line);
                                    }));
            return node[0];
        }
    }
}
