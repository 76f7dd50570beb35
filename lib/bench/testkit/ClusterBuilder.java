package bench.testkit;

import module java.base;
import bench.base.Context;
import bench.engine.EngineKind;
import bench.engine.SimEngine;
import bench.history.FaultType;
import bench.node.NodeFactory;
import bench.node.jvm.NodeConsole;
import bench.report.explain.FindingText;
import bench.report.explain.source.SourceLocator;
import bench.rules.Rule;
import bench.rules.SimVersion;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.verify.TestService;
import bench.verify.TestSpec;
import bench.verify.plan.TestPlan;

/** The settings of a {@link Cluster}. By default it has one node, the seed 1, and no latency. */
public final class ClusterBuilder {

    private final String program;
    private final Optional<NodeFactory> loaded;

    /** The test sends all requests itself, so this names a workload that has no set-up. */
    private TestOptions.Builder options = TestOptions.builder("echo").nodeCount(1).seed(1);

    private List<String> args = List.of();
    private final List<Invariant> invariants = new ArrayList<>();

    ClusterBuilder(String program, Optional<NodeFactory> loaded) {
        this.program = program;
        this.loaded = loaded;
    }

    public ClusterBuilder nodes(int count) {
        options = options.nodeCount(count);
        return this;
    }

    /** Decides all random numbers, so the same seed gives the same run. */
    public ClusterBuilder seed(long seed) {
        options = options.seed(seed);
        return this;
    }

    /**
     * As {@code --sim-version}: from 2 on, nodes start at different times, and ordinary Java runs in this JVM.
     * Default: 1, so that a test keeps its run. A cluster cannot restart as separate processes, so choose 1 for a
     * program that reaches code which this JVM cannot simulate.
     */
    public ClusterBuilder simVersion(int version) {
        if (version < 1 || version > SimVersion.LATEST) {
            throw new IllegalArgumentException(
                    "simVersion(%d): the versions are 1 to %d".formatted(version, SimVersion.LATEST));
        }
        options = options.with(TestOption.SIM_VERSION, version);
        return this;
    }

    /** How long a message between two nodes takes, in whole milliseconds. */
    public ClusterBuilder latency(Duration latency) {
        options = options.with(TestOption.LATENCY, latency.toMillis());
        return this;
    }

    /**
     * As {@code --power-loss}: when a killed node restarts, its files may lack what it has not synced. The seed and a
     * file's name decide how much of that the file keeps. Unlike in a command, it never keeps all.
     */
    public ClusterBuilder powerLoss() {
        options = options.with(TestOption.POWER_LOSS, true).with(TestOption.NEMESIS, List.of(FaultType.KILL));
        return this;
    }

    /** The arguments of each node's {@code main}. */
    public ClusterBuilder args(String... arguments) {
        if (loaded.isPresent()) {
            throw new IllegalStateException("a loaded script already has its arguments");
        }
        args = List.of(arguments);
        return this;
    }

    /** Adds invariants. The call of the cluster during which one breaks throws an {@link AssertionError}. */
    public ClusterBuilder invariants(Invariant... more) {
        invariants.addAll(List.of(more));
        return this;
    }

    /** Builds the program, starts the nodes, and waits until they have answered {@code init}. */
    public Cluster start() {
        NodeConsole.install();
        Context context = Context.ofProcess();
        TestOptions test = options.build().waiving(Rule.SPARE_SOME_FILE_NAMES);
        TestSpec spec = TestSpec.of(program, test).withArgs(args).withEngine(EngineKind.SIM).with(TestSpec.Policy.ONCE);
        return new Cluster(
                loaded.map(nodes -> new ClusterRun(context, spec, nodes, Optional.empty(), invariants))
                        .orElseGet(() -> build(context, spec)));
    }

    private ClusterRun build(Context context, TestSpec spec) {
        try {
            TestService service = new TestService(context);
            TestPlan test = service.prepare(spec);
            test.engine()
                    .fallbacks(test.request())
                    .forEach(fallback -> context.out().println(FindingText.of(fallback).asNote()));
            SimEngine sim = service.engines().sim();
            return new ClusterRun(
                    context,
                    spec,
                    sim.player(test.request()).nodes(),
                    Optional.of(explainer -> new SourceLocator(sim, test.request(), explainer)),
                    invariants);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
