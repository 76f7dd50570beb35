package bench.engine;

import module java.base;
import bench.check.Ending;
import bench.engine.Engine.Request;
import bench.record.Journal;
import bench.run.DebuggedRun;
import bench.run.JavaOptions;
import bench.run.Launch;
import bench.run.NodeConsole;
import bench.run.OwnProcess;
import bench.run.Purity;
import bench.run.Script;
import bench.run.Simulator;
import bench.run.TestRun;
import bench.scripts.Build;
import bench.scripts.Builder;
import bench.scripts.Misfit;
import bench.scripts.RealMaelstrom;
import bench.scripts.Words;

/**
 * The three engines, and the choice of the default one.
 *
 * @param haveMaelstrom whether the real judge is installed, and all that it calls
 */
public record Engines(Builder builder, SimEngine sim, Engine live, Engine jepsen, boolean haveMaelstrom) {

    public static final List<String> NAMES = List.of("jepsen", "live", "sim");

    public Engines(Builder builder, Optional<Path> maelstrom) {
        this(builder, new SimEngine(new SimulatedPrograms(builder)), new LiveEngine(builder, "", false),
                new JepsenEngine(builder, maelstrom, new Summary(System.out)),
                maelstrom.isPresent() && RealMaelstrom.needs(System.getenv()).isEmpty());
    }

    /** The engine of this name; for null the real judge where it is installed, else the quickest. */
    public Engine choose(String name, Request request) {
        return Stream.of(jepsen, live, sim).filter(engine -> engine.name().equals(name)).findFirst()
                .orElseGet(() -> haveMaelstrom ? jepsen : quickest(request));
    }

    /** The simulator, unless the program does not fit into it, or does not answer there. */
    public Engine quickest(Request request) {
        try {
            return sim.sharesJvm(request) ? sim : sim.programs.silence(request).<Engine>map(why ->
                    new LiveEngine(builder, "%s %s in virtual time. Trying real time instead."
                            .formatted(request.file().getFileName(), why.split("[:.] ")[0]), false)).orElse(sim);
        } catch (Misfit e) {
            return new LiveEngine(builder, describe(request, e), false);
        }
    }

    /** Runs processes that may stand still in a debugger. */
    public Engine debugged() {
        return new LiveEngine(builder, "", true);
    }

    private static String describe(Request request, Misfit why) {
        return request.file().getFileName() + " " + why.getMessage();
    }

    /**
     * Runs nodes as processes, in any language, in real time.
     *
     * @param why        why the simulator does not run them; empty if nobody wanted it to
     * @param isDebugged whether somebody looks at them with a debugger
     */
    record LiveEngine(Builder builder, String why, boolean isDebugged) implements Engine {

        /** Enough for a report on leaks or coverage, also on a busy machine. Most programs need much less. */
        private static final Duration FAREWELL = Duration.ofSeconds(5);

        @Override
        public String name() {
            return "live";
        }

        @Override
        public Optional<String> refusal(Request request) {
            return request.options().nemesis().stream().filter("clock"::equals).findFirst()
                    .map(fault -> Words.invalid("--nemesis", fault,
                            "All processes share the clock of this machine; --engine sim gives each node its own"));
        }

        @Override
        public Result run(Request request) throws IOException {
            Launch launch = request.launch(builder);
            System.out.println("Engine: live (processes, in real time)");
            if (!why.isEmpty()) {
                System.out.println("Note: " + why);
            }
            return new EmbeddedRun(request, this, NodeConsole.benchOut()).run((disks, journal, console) -> {
                TestRun run = isDebugged ? DebuggedRun.of(request.options(), launch, disks, journal, console)
                        : TestRun.live(request.options(), launch, disks, journal, console);
                return run.run(request.prints().lastWords() ? FAREWELL : Duration.ZERO);
            });
        }
    }

    /** Runs nodes in virtual time: those of most scripts that use lib/Maelstrom.java share this JVM. */
    public record SimEngine(SimulatedPrograms programs) implements Engine {

        /** Why nodes are processes. More lines hide the verdict. */
        private static final int MOST_REASONS = 3;

        @Override
        public String name() {
            return "sim";
        }

        @Override
        public Optional<String> refusal(Request request) throws IOException {
            if (!sharesJvm(request)) {
                try {
                    player(request);
                    return Optional.empty();
                } catch (Misfit e) {
                    return Optional.of(describe(request, e) + " (--engine live runs it in real time.)");
                }
            }
            return refusalInJvm(request);
        }

        /** Why the nodes of a script cannot be in one JVM at all, where a debugger can stop them. */
        public Optional<String> refusalInJvm(Request request) {
            List<String> impure = Purity.impureCalls(request.build().orElseThrow().jar());
            return impure.isEmpty() ? Optional.empty() : Optional.of(String.join("\n", impure)
                    + "\nNodes that share one process and run in virtual time cannot do that. "
                    + "--engine live starts a process for each node, but there, too, only handlers and timers may call "
                    + "the node.");
        }

        /** Whether all nodes are in this JVM. If that does not suit a script, they are processes, where these work. */
        public boolean sharesJvm(Request request) {
            return request.usesHelper()
                    && (Simulator.isDebugged() || obstacles(request).isEmpty() || !programs.suit(request));
        }

        /** Whether the nodes have goroutines that can stall under stress. */
        public boolean canStall(Request request) {
            return !sharesJvm(request) && programs.hasClockInside(request);
        }

        private static List<String> obstacles(Request request) {
            Build build = request.build().orElseThrow();
            return OwnProcess.reasons(build.classpath(), new JavaOptions(build.options()));
        }

        /** Why it is no use to run this program thousands of times; empty if nothing speaks against it. */
        public Optional<String> refusalOfMany(Request request) throws IOException {
            Optional<String> refusal = refusal(request);
            return refusal.isPresent() || sharesJvm(request) ? refusal
                    : programs.silence(request).map(why -> request.file().getFileName() + " " + why);
        }

        @Override
        public Result run(Request request) throws IOException {
            return run(request, TestRun.Observer.NOBODY).orElseThrow();
        }

        /** The same, but somebody watches the run. It has no result if that one calls it off. */
        public Optional<Result> run(Request request, TestRun.Observer watcher) throws IOException {
            boolean sharesJvm = sharesJvm(request);
            System.out.println("Engine: sim (%svirtual time; --seed %d repeats this run)".formatted(
                    sharesJvm ? "in this JVM, " : "", request.options().seed()));
            if (request.usesHelper() && !sharesJvm) {
                System.out.println("Note: each node is a process here, which takes longer. The reason:");
                obstacles(request).stream().limit(MOST_REASONS).forEach(System.out::println);
            }
            if (sharesJvm && request.options().plan() == null && !Simulator.isDebugged()) {
                return runBesideProcess(request, watcher);
            }
            try {
                return Optional.of(run(request, NodeConsole.benchOut(), watcher));
            } catch (TestRun.CalledOff e) {
                return Optional.empty();
            }
        }

        /** Runs a script in this JVM, and checks that it does the same as a process. */
        private Optional<Result> runBesideProcess(Request request, TestRun.Observer watcher) throws IOException {
            List<String> ignored = new JavaOptions(request.build().orElseThrow().options()).ignored();
            if (!ignored.isEmpty()) {
                System.out.println("Note: only a process has the options %s, as with --engine live".formatted(
                        String.join(" ", ignored)));
            }
            Player player = player(request);
            PrintStream out = NodeConsole.benchOut();
            boolean canWait = request.prints().goesOn(); // then this run does not have the last word
            ProcessCheck check = ProcessCheck.begin(programs.builder(), request, player.nodes());
            try {
                Result result = new EmbeddedRun(request, this, out, watcher).run((disks, journal, console) -> {
                    TestRun.Outcome outcome = Simulator.run(request.options(), player.nodes(), disks,
                            Journal.all(List.of(journal, check.journal())), console);
                    return canWait && outcome.broken() == null ? outcome : check.confirm(outcome);
                });
                return Optional.of(canWait && result.ending().isJudged() && check.objects(out) ? result.givenUp()
                        : result);
            } catch (TestRun.CalledOff e) {
                return check.objects(out) ? Optional.of(new Result(Ending.BROKEN).givenUp()) : Optional.empty();
            } finally {
                check.close();
            }
        }

        /** Runs a test that follows another, and prints only how it ended. */
        public Result show(Request request, PrintStream out) throws IOException {
            return run(request, out, TestRun.Observer.NOBODY);
        }

        private Result run(Request request, PrintStream out, TestRun.Observer watcher) throws IOException {
            Player player = player(request);
            return new EmbeddedRun(request, this, out, watcher).run((disks, journal, console) ->
                    Simulator.run(request.options(), player.nodes(), disks, journal, console));
        }

        /** Runs a test only for its files, and prints nothing. */
        public Result silently(Request request) throws IOException {
            return show(request, new PrintStream(OutputStream.nullOutputStream()));
        }

        /** A player that runs this program as fast as possible. */
        public Player player(Request request) {
            if (!sharesJvm(request)) {
                return new Player(programs.nodes(request));
            }
            Build build = request.build().orElseThrow();
            return new Player(new Script(build.classpath(), build.mainClass(), request.args(),
                    new JavaOptions(build.options())));
        }
    }
}
