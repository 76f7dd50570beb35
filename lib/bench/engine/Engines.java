package bench.engine;

import module java.base;
import bench.base.Context;
import bench.base.shell.Words;
import bench.engine.Engine.Request;
import bench.engine.jepsen.JepsenEngine;
import bench.engine.jepsen.RealMaelstrom;
import bench.engine.sim.ScriptCache;
import bench.engine.sim.SimulationProbe;
import bench.net.nemesis.Faults;
import bench.node.LaunchSpec;
import bench.program.BuildMemo;
import bench.program.Builder;
import bench.program.Cache;
import bench.report.console.Summary;
import bench.run.DebuggedRun;
import bench.run.TestRun;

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
        this(builder, new SimEngine(new SimulationProbe(builder), new ScriptCache(), new FallbackPrinter()),
                new LiveEngine(builder, _ -> { }, false),
                new JepsenEngine(builder, maelstrom, new Summary(builder.context())), maelstrom, beforeRealTime);
    }

    /** The engines of the context's installation. */
    public static Engines of(Context context, BuildMemo builds, Runnable beforeRealTime) {
        Cache cache = Cache.at(context.installation().cache(), context.activities()).with(builds);
        return new Engines(new Builder(context, cache, context.home().resolve("lib/bin/jbang")),
                RealMaelstrom.find(context, cache), beforeRealTime);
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
            case JEPSEN -> jepsen;
            case LIVE -> live;
            case SIM -> sim;
        };
    }

    /** Upstream Maelstrom where it is installed, or else the quickest engine. */
    public Engine preferred(Request request) {
        if (haveMaelstrom()) {
            return jepsen;
        }
        Context context = builder.context();
        maelstrom.flatMap(_ -> RealMaelstrom.needs(context))
                .ifPresent(missing -> fallbacks().print(Fallback.toBenchAlone(missing), context.out()));
        return quickest(request);
    }

    /** The simulator, unless the program does not fit into it, or does not answer there. */
    public Engine quickest(Request request) {
        return sim.whyNotSimulated(request).map(this::liveBecause).orElse(sim);
    }

    /** Real time in place of the simulator. Its first run says why, and what is lost. */
    public Engine liveBecause(String reason) {
        return new LiveEngine(builder, out -> {
            fallbacks().print(Fallback.toRealTime(reason), out);
            beforeRealTime.run();
        }, false);
    }

    /** Whether simulated runs can precede one of upstream Maelstrom. Prints a note if not. */
    public boolean canAddSimulatedRuns(Request request) {
        Optional<String> whyNot = sim.whyNotSimulated(request);
        whyNot.ifPresent(why -> fallbacks().print(Fallback.toUpstreamAlone(why), context().out()));
        return whyNot.isEmpty();
    }

    /** Prints the fallbacks of all engines. */
    public FallbackPrinter fallbacks() {
        return sim.fallbacks();
    }

    /** Runs processes that may stand still in a debugger. */
    public Engine debugged() {
        return new LiveEngine(builder, _ -> { }, true);
    }

    /**
     * Runs nodes as processes, in any language, in real time.
     *
     * @param note       prints why the simulator does not run them, if somebody wanted it to
     * @param isDebugged whether somebody looks at them with a debugger
     */
    record LiveEngine(Builder builder, Consumer<PrintStream> note, boolean isDebugged) implements Engine {

        /** Enough for a report on leaks or coverage, also on a busy machine. Most programs need much less. */
        private static final Duration FAREWELL = Duration.ofSeconds(5);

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
            return request.options().nemesis().stream().filter(Faults.OF_CLOCKS::contains).findFirst()
                    .map(fault -> Words.invalid("--nemesis", fault,
                            "All processes share the clock of this machine; --engine sim gives each node its own"));
        }

        @Override
        public Result run(Request request) throws IOException {
            Context context = builder.context();
            LaunchSpec launch = request.launch(builder);
            context.out().println("Engine: live (processes, in real time)");
            note.accept(context.out());
            return new EmbeddedRun(context, request, this, Optional.empty()).run((disks, journal, console) -> {
                TestRun run = isDebugged ? DebuggedRun.of(request.options(), launch, disks, journal, console)
                        : TestRun.live(request.options(), launch, disks, journal, console);
                return run.run(request.has(RunFlag.LET_NODES_END) ? FAREWELL : Duration.ZERO);
            });
        }
    }
}
