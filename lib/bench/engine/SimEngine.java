package bench.engine;

import module java.base;
import bench.base.Context;
import bench.engine.sim.NodeRuntime.PatchedGo;
import bench.engine.sim.NodeRuntime.Preloaded;
import bench.engine.sim.NodeRuntime.SharedJvm;
import bench.engine.sim.NodeRuntime.Unsupported;
import bench.engine.sim.NodeRuntime;
import bench.engine.sim.Player;
import bench.engine.sim.ProcessParityCheck;
import bench.engine.sim.ScriptCache;
import bench.engine.sim.SimulationProbe;
import bench.history.Journal;
import bench.node.NodeFailure;
import bench.node.external.ExternalSimNode;
import bench.node.jvm.InJvmEligibility;
import bench.node.jvm.JavaOptions;
import bench.node.jvm.Purity;
import bench.program.BuildException;
import bench.program.NotSimulatableException;
import bench.program.java.Build;
import bench.run.Simulator;
import bench.run.TestRun;

/** Runs nodes in virtual time: those of most scripts that use lib/Maelstrom.java share this JVM. */
public record SimEngine(SimulationProbe programs, ScriptCache scripts, FallbackPrinter fallbacks)
        implements Engine {

    @Override
    public String name() {
        return "sim";
    }

    /** Decides how the nodes run. A script shares this JVM, unless that does not suit it and processes work. */
    public NodeRuntime runtime(Request request) {
        if (!request.usesHelper()) {
            return programs.runtime(request);
        }
        Build build = request.build().orElseThrow();
        if (context().isDebugged() || obstacles(request).isEmpty()) {
            return new SharedJvm(build, Optional.empty());
        }
        NodeRuntime processes = programs.runtime(request);
        return processes instanceof Unsupported(String reason) ? new SharedJvm(build, Optional.of(
                name(request) + " needs a process for each node, but as a process, it " + reason)) : processes;
    }

    @Override
    public Optional<String> refusal(Request request) throws IOException {
        return switch (runtime(request)) {
            case Unsupported(String reason) ->
                    Optional.of("%s %s (--engine live runs it in real time.)".formatted(name(request), reason));
            case SharedJvm jvm ->
                    refusalInJvm(request).map(why -> why + jvm.whyNoProcesses().map("\n"::concat).orElse(""));
            case PatchedGo _, Preloaded _ -> {
                player(request); // reports a wrong --stall-at before the test begins
                yield Optional.empty();
            }
        };
    }

    /** Why real time suits the program better: it does not fit into the simulator, or does not answer there. */
    public Optional<String> whyNotSimulated(Request request) {
        return switch (runtime(request)) {
            case Unsupported(String reason) -> Optional.of(name(request) + " " + reason);
            case SharedJvm jvm -> refusalInJvm(request).flatMap(_ -> jvm.whyNoProcesses());
            case PatchedGo _, Preloaded _ -> silence(request)
                    .map(failure -> "In virtual time, %s %s.".formatted(name(request), failure.headline()));
        };
    }

    private Optional<NodeFailure> silence(Request request) {
        NodeRuntime runtime = runtime(request);
        programs.forgetIfSilent(request, runtime);
        return runtime.silence();
    }

    /** Why the nodes of a script cannot be in one JVM at all, where a debugger can stop them. */
    public Optional<String> refusalInJvm(Request request) {
        List<String> impure = obstacles(request).isEmpty() ? List.of()
                : Purity.impureCalls(request.build().orElseThrow().jar());
        return impure.isEmpty() ? Optional.empty() : Optional.of(String.join("\n", impure)
                + "\nNodes that share one process and run in virtual time cannot do that. "
                + "--engine live starts a process for each node, but there, too, only handlers and timers may call "
                + "the node.");
    }

    /** Prints why the nodes are not simulated in the best way, if they are not. The engine must not refuse them. */
    public void printFallback(Request request, PrintStream out) {
        fallback(request).ifPresent(fallback -> fallbacks.print(fallback, out));
    }

    private Optional<Fallback> fallback(Request request) {
        return switch (runtime(request)) {
            case SharedJvm jvm -> jvm.whyNoProcesses().map(why -> Fallback.toSharedJvm(obstacles(request), why));
            case Preloaded _ when request.usesHelper() -> Optional.of(Fallback.toProcesses(obstacles(request)));
            case Preloaded process ->
                    process.whyUnpatched().map(why -> Fallback.toPreloadedLibrary(name(request), why));
            case PatchedGo _, Unsupported _ -> Optional.empty();
        };
    }

    private static List<String> obstacles(Request request) {
        Build build = request.build().orElseThrow();
        return InJvmEligibility.reasons(build.classpath(), new JavaOptions(build.options()));
    }

    /** Why it is no use to run this program thousands of times; empty if nothing speaks against it. */
    public Optional<String> refusalOfMany(Request request) throws IOException {
        return refusal(request).or(() -> silence(request).map(failure -> name(request) + " " + failure.reason()));
    }

    @Override
    public Result run(Request request) throws IOException {
        boolean sharesJvm = runtime(request) instanceof SharedJvm;
        boolean repeats = !sharesJvm || obstacles(request).isEmpty();
        context().out().println("Engine: sim (%svirtual time; --seed %d %s this run)".formatted(
                sharesJvm ? "in this JVM, " : "", request.options().seed(), repeats ? "repeats" : "may not repeat"));
        printFallback(request, context().out());
        if (sharesJvm && request.options().plan() == null && !context().isDebugged()) {
            return runBesideProcess(request);
        }
        return run(context(), request);
    }

    /** Runs a script in this JVM, and checks that it does the same as a process. */
    private Result runBesideProcess(Request request) throws IOException {
        List<String> ignored = new JavaOptions(request.build().orElseThrow().options()).ignored();
        if (!ignored.isEmpty()) {
            context().out().println("Note: only a process has the options %s, as with --engine live".formatted(
                    String.join(" ", ignored)));
        }
        Player player = player(request);
        boolean canWait = request.has(RunFlag.PROVISIONAL); // then this run does not have the last word
        try (ProcessParityCheck check = ProcessParityCheck.begin(programs.builder(), request, player)) {
            Result result = new EmbeddedRun(context(), request, this).run(
                    (disks, journal, console) -> {
                        TestRun.Outcome outcome = Simulator.run(request.options(), player.nodes(), disks,
                                Journal.all(List.of(journal, check.journal())), console, player.patience());
                        return canWait && outcome.broken() == null ? outcome : check.confirm(outcome);
                    });
            boolean isUnconfirmed = canWait && result.ending().isJudged();
            return isUnconfirmed && check.objects(context().out()) ? result.givenUp() : result;
        }
    }

    /** A failure that no official run has shown does not count if the script behaves differently as a process. */
    public Result confirmAsProcess(Request request, Result failure) {
        if (!(runtime(request) instanceof SharedJvm)) {
            return failure;
        }
        try (ProcessParityCheck check = ProcessParityCheck.begin(programs.builder(), request, player(request))) {
            return check.objects(context().out()) ? failure.givenUp() : failure;
        }
    }

    /** Runs a test that follows another, and prints only how it ended. */
    public Result show(Request request, OutputStream out) throws IOException {
        return run(context().printingTo(out), request);
    }

    private Result run(Context context, Request request) throws IOException {
        Player player = player(request);
        return new EmbeddedRun(context, request, this).run((disks, journal, console) ->
                Simulator.run(request.options(), player.nodes(), disks, journal, console, player.patience()));
    }

    /** Runs a test only for its files, and prints nothing. */
    public Result silently(Request request) throws IOException {
        return show(request, OutputStream.nullOutputStream());
    }

    private static String name(Request request) {
        return request.file().getFileName().toString();
    }

    Context context() {
        return programs.builder().context();
    }

    /** A player that runs this program as fast as possible. */
    public Player player(Request request) {
        List<String> stallAt = request.options().stallAt();
        return new Player(switch (runtime(request)) {
            case Unsupported(String reason) -> throw new NotSimulatableException(reason);
            case PatchedGo go -> ExternalSimNode.patchedGo(programs.stallingAt(go, stallAt));
            case NodeRuntime _ when !stallAt.isEmpty() -> throw new BuildException(
                    "--stall-at needs a Go program with the patched runtime, and %s is none".formatted(name(request)));
            case Preloaded process -> ExternalSimNode.preloaded(process.launch(), process.library());
            case SharedJvm jvm -> scripts.load(jvm.build(), request.args());
        }, context().patience());
    }
}
