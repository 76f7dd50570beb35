package bench.testkit;

import module java.base;
import bench.base.Context;
import bench.engine.EngineKind;
import bench.engine.SimEngine;
import bench.finding.Finding;
import bench.history.FaultType;
import bench.node.NodeFactory;
import bench.node.jvm.NodeConsole;
import bench.report.explain.FindingText;
import bench.report.explain.RunExplainer;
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

    /** The nodes, if the caller has loaded the program itself. Otherwise {@link #start} builds the program. */
    private final Optional<NodeFactory> loaded;

    /** The test sends all requests itself, so this names a workload that has no set-up. */
    private TestOptions.Builder options = TestOptions.builder("echo").nodeCount(1).seed(1);

    private List<String> args = List.of();
    private final List<Invariant> invariants = new ArrayList<>();

    ClusterBuilder(String program, Optional<NodeFactory> loaded) {
        this.program = program;
        this.loaded = loaded;
    }

    /** Sets the number of nodes. */
    public ClusterBuilder nodes(int count) {
        options = options.nodeCount(count);
        return this;
    }

    /** Sets the seed of all random numbers, so the same seed gives the same run. */
    public ClusterBuilder seed(long seed) {
        options = options.seed(seed);
        return this;
    }

    /**
     * Sets the simulator's version, as {@code --sim-version} does. The default is 1, so that a test keeps its run.
     *
     * <p>From version 2 on, nodes start at different times, and ordinary Java runs in-process. A cluster cannot fall
     * back to separate processes, so choose 1 for a program that reaches code which cannot be simulated in-process.
     */
    public ClusterBuilder simVersion(int version) {
        if (version < 1 || version > SimVersion.LATEST) {
            throw new IllegalArgumentException(
                    "simVersion(%d): the versions are 1 to %d".formatted(version, SimVersion.LATEST));
        }
        options = options.with(TestOption.SIM_VERSION, version);
        return this;
    }

    /** Sets how long a message between two nodes takes, in whole milliseconds. */
    public ClusterBuilder latency(Duration latency) {
        options = options.with(TestOption.LATENCY, latency.toMillis());
        return this;
    }

    /**
     * Makes each kill a power failure, as {@code --power-loss} does: when the node restarts, its files may lack what it
     * has not synced. The seed and a file's name decide how much of the unsynced data the file keeps. Unlike on the
     * command line, a file never keeps all of it.
     */
    public ClusterBuilder powerLoss() {
        options = options.with(TestOption.POWER_LOSS, true).with(TestOption.NEMESIS, List.of(FaultType.KILL));
        return this;
    }

    /** Sets the arguments of each node's {@code main}. */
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
        // A test has only one seed, so a file that this seed spares from power loss would never be tested.
        TestOptions runOptions = options.build().waiving(Rule.SPARE_SOME_FILE_NAMES);
        TestSpec spec =
                TestSpec.of(program, runOptions).withArgs(args).withEngine(EngineKind.SIM).with(TestSpec.Policy.ONCE);

        if (loaded.isPresent()) {
            return new Cluster(new ClusterRun(context, spec, loaded.get(), Optional.empty(), invariants));
        }
        return new Cluster(build(context, spec));
    }

    /** Builds the program, and prints a note if the simulator must run it in a weaker or slower way than usual. */
    private ClusterRun build(Context context, TestSpec spec) {
        try {
            TestService service = new TestService(context);
            TestPlan plan = service.prepare(spec);
            for (Finding fallback : plan.engine().fallbacks(plan.request())) {
                context.out().println(FindingText.of(fallback).asNote());
            }

            SimEngine sim = service.engines().sim();
            NodeFactory nodes = sim.player(plan.request()).nodes();
            Function<RunExplainer, SourceLocator> newLocator =
                    explainer -> new SourceLocator(sim, plan.request(), plan.request().options(), explainer);
            return new ClusterRun(context, spec, nodes, Optional.of(newLocator), invariants);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
