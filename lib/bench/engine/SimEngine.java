package bench.engine;

import module java.base;
import bench.base.Context;
import bench.engine.Engine.Request;
import bench.engine.sim.Player;
import bench.engine.sim.ProcessParityCheck;
import bench.engine.sim.ScriptCache;
import bench.engine.sim.SimulationProbe;
import bench.history.Journal;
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

    @Override
    public Optional<String> refusal(Request request) throws IOException {
        if (!sharesJvm(request)) {
            try {
                player(request);
                return Optional.empty();
            } catch (NotSimulatableException e) {
                return Optional.of(describe(request, e) + " (--engine live runs it in real time.)");
            }
        }
        return refusalInJvm(request).map(why -> why + whyNoProcesses(request).map("\n"::concat).orElse(""));
    }

    /** Why a script that needs a process for each node does not get them; empty if it does, or is debugged. */
    Optional<String> whyNoProcesses(Request request) {
        return context().isDebugged() ? Optional.empty() : programs.misfit(request).map(misfit ->
                "%s needs a process for each node, but as a process, it %s".formatted(
                        request.file().getFileName(), misfit.getMessage()));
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

    /** Whether all nodes are in this JVM. If that does not suit a script, they are processes, where these work. */
    public boolean sharesJvm(Request request) {
        return request.usesHelper()
                && (context().isDebugged() || obstacles(request).isEmpty() || programs.misfit(request).isPresent());
    }

    /** Prints why the nodes are not simulated in the best way, if they are not. The engine must not refuse them. */
    public void printFallback(Request request, PrintStream out) {
        fallback(request).ifPresent(fallback -> fallbacks.print(fallback, out));
    }

    private Optional<Fallback> fallback(Request request) {
        if (!request.usesHelper()) {
            return programs.whyUnpatched(request)
                    .map(why -> Fallback.toPreloadedLibrary(request.file().getFileName().toString(), why));
        } else if (context().isDebugged() || obstacles(request).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(whyNoProcesses(request).map(why -> Fallback.toSharedJvm(obstacles(request), why))
                .orElseGet(() -> Fallback.toProcesses(obstacles(request))));
    }

    /** Whether the nodes have goroutines that can stall under stress. */
    public boolean canStall(Request request) {
        return !sharesJvm(request) && programs.hasClockInside(request);
    }

    private static List<String> obstacles(Request request) {
        Build build = request.build().orElseThrow();
        return InJvmEligibility.reasons(build.classpath(), new JavaOptions(build.options()));
    }

    /** Why it is no use to run this program thousands of times; empty if nothing speaks against it. */
    public Optional<String> refusalOfMany(Request request) throws IOException {
        Optional<String> refusal = refusal(request);
        return refusal.isPresent() || sharesJvm(request) ? refusal
                : programs.silence(request).map(why -> request.file().getFileName() + " " + why);
    }

    @Override
    public Result run(Request request) throws IOException {
        boolean sharesJvm = sharesJvm(request);
        context().out().println("Engine: sim (%svirtual time; --seed %d repeats this run)".formatted(
                sharesJvm ? "in this JVM, " : "", request.options().seed()));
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
        boolean canWait = request.prints().goesOn(); // then this run does not have the last word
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
        if (!sharesJvm(request)) {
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

    static String describe(Request request, NotSimulatableException why) {
        return request.file().getFileName() + " " + why.getMessage();
    }

    private Context context() {
        return programs.builder().context();
    }

    /** A player that runs this program as fast as possible. */
    public Player player(Request request) {
        if (!request.options().stallAt().isEmpty() && !canStall(request)) {
            throw new BuildException("--stall-at needs a Go program with the patched runtime, and %s is none"
                    .formatted(request.file().getFileName()));
        }
        return new Player(sharesJvm(request) ? scripts.load(request.build().orElseThrow(), request.args())
                : programs.nodes(request), context().patience());
    }
}
