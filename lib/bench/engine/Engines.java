package bench.engine;

import module java.base;
import bench.base.Context;
import bench.base.UsageException;
import bench.base.os.Capability;
import bench.base.shell.Arguments;
import bench.engine.Engine.Request;
import bench.engine.jepsen.JepsenEngine;
import bench.engine.jepsen.RealMaelstrom;
import bench.engine.sim.SimulationProbe;
import bench.finding.Code;
import bench.finding.Finding;
import bench.history.FaultType;
import bench.node.LaunchSpec;
import bench.program.BuildMemo;
import bench.program.Builder;
import bench.program.Cache;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.TestRun;
import bench.run.Testbed;
import bench.run.budget.EarlyStops;
import bench.run.storage.Provenance;
import bench.run.monitor.InvariantChecker;
import bench.run.result.RunResult;

/**
 * The three engines, and the choice of the default one.
 *
 * @param maelstrom      the command of upstream Maelstrom, if that is installed
 * @param beforeRealTime is called before each run for which real time replaces the simulator
 */
public record Engines(Builder builder, SimEngine sim, Engine live, JepsenEngine jepsen, Optional<Path> maelstrom,
                      Runnable beforeRealTime) {

    public static final List<String> NAMES = Stream.of(EngineKind.values()).map(EngineKind::toString).toList();

    public Engines(Builder builder, Optional<Path> maelstrom, Runnable beforeRealTime) {
        this(builder, new SimEngine(new SimulationProbe(builder)), new LiveEngine(builder, List.of(), false),
                new JepsenEngine(builder, maelstrom), maelstrom, beforeRealTime);
    }

    /** The engines of the context's installation. */
    public static Engines of(Context context, BuildMemo builds, Runnable beforeRealTime) {
        Cache cache = Cache.at(context.installation().cache(), context.activities()).with(builds);
        return new Engines(new Builder(context, cache, context.jbang()),
                RealMaelstrom.find(context, cache).filter(_ -> Capability.UPSTREAM_MAELSTROM.isAvailable()),
                beforeRealTime);
    }

    /** These engines, with invariants that the simulator checks in every run. */
    public Engines checking(List<Supplier<InvariantChecker.Condition>> invariants) {
        SimEngine checking = new SimEngine(sim.programs(), sim.jvms(), sim.scripts(), sim.longTurns(), invariants);
        return new Engines(builder, checking, live, jepsen, maelstrom, beforeRealTime);
    }

    /** Returns the first request of a test. It tries no host yet. */
    public Request request(BuiltProgram program, TestOptions options) {
        HostChooser hosts = new HostChooser(program, options, sim.jvms(), sim.programs());
        return new Request(program, hosts, options, Set.of(), Optional.empty(), EarlyStops.NONE, Provenance.NONE);
    }

    public Context context() {
        return builder.context();
    }

    /** Whether upstream Maelstrom is installed, with all programs that it calls. */
    public boolean haveMaelstrom() {
        return maelstrom.isPresent() && RealMaelstrom.needs(builder.context()).isEmpty();
    }

    public Engine get(EngineKind kind) {
        return switch (kind) {
            case JEPSEN -> {
                UsageException.require(Capability.UPSTREAM_MAELSTROM, "Upstream Maelstrom");
                yield jepsen;
            }
            case LIVE -> live;
            case SIM -> sim;
        };
    }

    /** The simulator, unless the program does not fit into it, or does not answer there. */
    public Engine quickest(Request request) {
        return request.host().whyRealTime().map(why -> liveBecause(Finding.of(Code.REAL_TIME).with("reason", why)))
                .orElse(sim);
    }

    /** Real time in place of the simulator. */
    public Engine liveBecause(Finding fallback) {
        return new LiveEngine(builder, List.of(fallback), false);
    }

    /** Runs processes that may stand still in a debugger. */
    public Engine debugged() {
        return new LiveEngine(builder, List.of(), true);
    }

    /**
     * Runs nodes as processes, in any language, in real time.
     *
     * @param reasons    why the simulator does not run them, if somebody wanted it to
     * @param isDebugged whether somebody looks at them with a debugger
     */
    record LiveEngine(Builder builder, List<Finding> reasons, boolean isDebugged) implements Engine {

        /** Enough for a report on leaks or coverage, also on a busy machine. Most programs need much less. */
        private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(5);

        @Override
        public String name() {
            return "live";
        }

        @Override
        public boolean isRepeatable() {
            return false;
        }

        @Override
        public Optional<String> refusal(Request request) {
            if (request.options().has(TestOption.POWER_LOSS)) {
                return Optional.of("--power-loss needs --engine sim, because syncs cannot be seen in real time");
            }
            return request.options().nemesis().stream().filter(fault -> !EngineKind.LIVE.injects(fault))
                    .findFirst().map(fault -> Arguments.invalid("--nemesis", fault,
                            "All processes share the clock of this machine; --engine sim gives each node its own"))
                    .or(() -> Capability.PAUSING_PROCESSES.refusal("--nemesis pause with processes")
                            .filter(_ -> request.options().nemesis().contains(FaultType.PAUSE)));
        }

        @Override
        public List<Finding> fallbacks(Request request) {
            return reasons;
        }

        @Override
        public RunResult run(Request request, Path folder, Observer observer) throws IOException {
            LaunchSpec launch = request.program().launch();
            return new EmbeddedRun(builder.context(), this, request).run(folder, observer, (disks, journal) -> {
                Testbed bed = Testbed.live(request.options(), launch, disks, request.stops(), journal, isDebugged);
                return new TestRun(bed, observer)
                        .run(request.has(RunFlag.LET_NODES_END) ? EXIT_TIMEOUT : Duration.ZERO);
            });
        }
    }
}
