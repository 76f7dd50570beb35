package bench.engine;

import module java.base;
import bench.base.Context;
import bench.base.io.FileTree;
import bench.base.os.Capability;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import bench.engine.sim.JvmProbe;
import bench.engine.sim.NodeRuntime;
import bench.engine.sim.NodeRuntime.PatchedGo;
import bench.engine.sim.NodeRuntime.Preloaded;
import bench.engine.sim.NodeRuntime.SharedJvm;
import bench.engine.sim.NodeRuntime.ThreadedJvm;
import bench.engine.sim.NodeRuntime.Unsupported;
import bench.engine.sim.Player;
import bench.engine.sim.ProcessReasons;
import bench.engine.sim.ScriptCache;
import bench.engine.sim.SimulationProbe;
import bench.engine.sim.StartScript;
import bench.finding.Code;
import bench.finding.Finding;
import bench.node.NodeFactory;
import bench.node.NodeFailure;
import bench.node.go.GoPatchException;
import bench.node.jvm.InJvmEligibility;
import bench.node.jvm.JavaOptions;
import bench.node.jvm.Purity;
import bench.node.threads.stall.ExactStall;
import bench.node.threads.stall.StallPlaces;
import bench.program.BuildException;
import bench.program.NotSimulatableException;
import bench.program.java.Build;
import bench.rules.Rule;
import bench.run.TestOption;
import bench.run.monitor.InvariantChecker;
import bench.run.result.RunResult;
import bench.run.simulation.LongTurns;

/** Runs nodes in virtual time: those of most Java programs share this JVM. */
public record SimEngine(
        SimulationProbe programs,
        JvmProbe jvms,
        ScriptCache scripts,
        LongTurns longTurns,
        List<Supplier<InvariantChecker.Condition>> invariants)
        implements Engine {

    SimEngine(SimulationProbe programs) {
        this(
                programs,
                new JvmProbe(programs),
                new ScriptCache(),
                new LongTurns(programs.builder().context().activities()),
                List.of());
    }

    @Override
    public String name() {
        return "sim";
    }

    /**
     * Decides how the nodes run. A script that needs only the helper's scheduler has the fastest runtime, in every
     * version. Other Java programs get simulated threads if they can, and all the rest processes.
     */
    public NodeRuntime runtime(Request request) {
        if (request.difference().isPresent() && unsimulatedDifference(request).isEmpty()) {
            return programs.runtime(request);
        } else if (request.usesHelper() && obstacles(request).isEmpty()) {
            return new SharedJvm(request.build().orElseThrow(), Optional.empty());
        } else if (jvms.probe(request) instanceof JvmProbe.Fits(ThreadedJvm jvm)) {
            return jvm;
        } else if (!request.usesHelper()) {
            return programs.runtime(request);
        }
        Build build = request.build().orElseThrow();
        if (context().isDebugged()) {
            return new SharedJvm(build, Optional.empty());
        }
        NodeRuntime processes = programs.runtime(request);
        return processes instanceof Unsupported(String reason)
                ? new SharedJvm(
                        build,
                        Optional.of(name(request) + " needs a process for each node, but as a process, it " + reason))
                : processes;
    }

    /** The request's difference, if only real time helps: simulated processes have it too, or there are none. */
    public Optional<ProcessDifference> unsimulatedDifference(Request request) {
        return request.difference()
                .filter(difference -> difference.needsRealTime() || programs.runtime(request) instanceof Unsupported);
    }

    @Override
    public Optional<String> refusal(Request request) throws IOException {
        if (request.options().has(TestOption.POWER_LOSS)) {
            Optional<String> refusal =
                    Capability.REPLACING_OPEN_FILES
                            .refusal(TestOption.POWER_LOSS.flag)
                            .or(() ->
                                    whySyncsAreUnseen(request)
                                            .map(why ->
                                                    "--power-loss needs to see the nodes' syncs, but "
                                                            + why.lines().findFirst().orElseThrow()));
            if (refusal.isPresent()) {
                return refusal;
            }
        }
        return switch (runtime(request)) {
            case Unsupported runtime ->
                    Optional.of(whyUnsupported(request, runtime) + " (--engine live runs it in real time.)");
            case SharedJvm jvm ->
                    refusalInJvm(request).map(why -> why + jvm.whyNoProcesses().map("\n"::concat).orElse(""));
            case ThreadedJvm _, PatchedGo _, Preloaded _ -> {
                player(request); // reports a wrong --stall-at before the test begins
                yield Optional.empty();
            }
        };
    }

    private Optional<String> whySyncsAreUnseen(Request request) {
        if (unsimulatedDifference(request).isPresent()) {
            return Optional.of(name(request) + " works only in real time");
        }
        NodeRuntime runtime = runtime(request);
        if (runtime instanceof Unsupported(String reason)) {
            return Optional.of(name(request) + " " + reason);
        } else if (!isDeterministic(request)) {
            return Optional.of(name(request) + " needs a process for each node, and cannot have one");
        }
        try { // to build what reports the syncs
            if (runtime instanceof PatchedGo go) {
                programs.launchOf(go, List.of(), true);
            } else if (runtime instanceof Preloaded process) {
                programs.libraryOf(process, true);
            }
            return Optional.empty();
        } catch (NotSimulatableException e) {
            return Optional.of("for that, " + name(request) + " " + e.getMessage());
        } catch (GoPatchException e) {
            return Optional.of(e.getMessage());
        }
    }

    /** Why real time suits the program better: it does not fit into the simulator, or does not answer there. */
    public Optional<String> whyNotSimulated(Request request) {
        if (unsimulatedDifference(request).orElse(null) instanceof ProcessDifference difference) {
            return Optional.of(difference.describe() + ".");
        }
        return switch (runtime(request)) {
            case Unsupported runtime -> Optional.of(whyUnsupported(request, runtime));
            case SharedJvm jvm -> refusalInJvm(request).flatMap(_ -> jvm.whyNoProcesses());
            case ThreadedJvm _, PatchedGo _, Preloaded _ ->
                    silence(request)
                            .map(failure -> "In virtual time, %s %s.".formatted(name(request), failure.firstClause()));
        };
    }

    /** With a difference, a simulated process is known to fail only as a real one does. */
    private Optional<NodeFailure> silence(Request request) {
        NodeRuntime runtime = runtime(request);
        programs.forgetIfSilent(request, runtime);
        return runtime.silence().filter(_ -> request.difference().isEmpty());
    }

    /** Why the nodes of a script cannot be in one JVM at all, where a debugger can stop them. */
    public Optional<String> refusalInJvm(Request request) {
        if (!request.usesHelper() || obstacles(request).isEmpty() || jvms.probe(request) instanceof JvmProbe.Fits) {
            return Optional.empty();
        }
        List<String> impure = Purity.impureCalls(request.build().orElseThrow().jar());
        return impure.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        String.join("\n", impure)
                                + "\nIn-process nodes in virtual time cannot do that. "
                                + "--engine live starts a process for each node, but there, too, only handlers and timers may call "
                                + "the node.");
    }

    @Override
    public List<Finding> fallbacks(Request request) {
        List<Finding> found = new ArrayList<>();
        switch (runtime(request)) {
            case SharedJvm jvm -> {
                jvm.whyNoProcesses()
                        .ifPresent(why ->
                                found.add(
                                        Finding.of(Code.SHARED_JVM)
                                                .with("reason", why)
                                                .with("obstacles", obstacles(request))));
                List<String> ignored = new JavaOptions(jvm.build().options()).ignored();
                if (!ignored.isEmpty() && found.isEmpty()) {
                    found.add(Finding.of(Code.IGNORED_OPTIONS).with("options", String.join(" ", ignored)));
                }
            }
            case ThreadedJvm jvm -> {
                List<String> ignored = jvm.program().command().options().ignoredWithThreads();
                if (!ignored.isEmpty()) {
                    found.add(Finding.of(Code.IGNORED_OPTIONS).with("options", String.join(" ", ignored)));
                }
                if (request.startScript(context()).orElse(null) instanceof StartScript.OnlyJava script) {
                    found.addAll(script.findings());
                }
                jvm.fallback().note().ifPresent(found::add);
            }
            case Preloaded process -> {
                List<String> reasons = whyProcesses(request, process);
                if (!reasons.isEmpty()) {
                    found.add(Finding.of(Code.PROCESSES).with("obstacles", reasons));
                }
                process.whyUnpatched()
                        .ifPresent(why ->
                                found.add(
                                        Finding.of(Code.PRELOADED_LIBRARY)
                                                .with("program", name(request))
                                                .with("reason", why)));
            }
            case PatchedGo _, Unsupported _ -> {}
        }
        return found;
    }

    /** The fallback that is known before any process is tried, which takes long if a script builds first. */
    public Optional<Finding> fallbackOfScript(Request request) {
        return ProcessReasons.ofScript(request, context()).map(SimEngine::onProcesses);
    }

    private static Finding onProcesses(String reason) {
        return Finding.of(Code.PROCESSES).with("obstacles", List.of(reason));
    }

    /** Why the nodes of a Java program do not share this JVM, one reason a line. None for another language. */
    private List<String> whyProcesses(Request request, NodeRuntime runtime) {
        if (request.difference().isPresent()) {
            return List.of(request.difference().get().describe());
        }
        boolean goesByCalls = request.usesHelper() && !request.options().follows(Rule.THREADS_IN_JVM);
        JvmProbe.Result probed = jvms.probe(request);
        List<String> reasons = new ArrayList<>(goesByCalls ? obstacles(request) : List.of());
        if (!goesByCalls || probed instanceof JvmProbe.EarlierVersion) {
            ProcessReasons.of(probed, runtime, request, context()).ifPresent(reasons::add);
        }
        return reasons;
    }

    private String whyUnsupported(Request request, Unsupported runtime) {
        return whyProcesses(request, runtime).stream()
                        .map(why -> why + ".\nAs a process, ")
                        .collect(Collectors.joining())
                + name(request)
                + " "
                + runtime.reason();
    }

    public boolean sharesJvm(Request request) {
        NodeRuntime runtime = runtime(request);
        return runtime instanceof SharedJvm || runtime instanceof ThreadedJvm;
    }

    /** Whether a debugger of this JVM can stop the nodes. Others are debugged as processes, in real time. */
    public boolean isDebuggable(Request request) {
        return request.usesHelper() || jvms.probe(request) instanceof JvmProbe.Fits;
    }

    /** The note for a Java program that is debugged as processes. */
    public Optional<Finding> whyNotDebuggable(Request request) {
        return ProcessReasons.of(jvms.probe(request)).map(SimEngine::onProcesses);
    }

    /** False for a script that needs processes, and cannot have them. */
    public boolean isDeterministic(Request request) {
        return !(runtime(request) instanceof SharedJvm) || obstacles(request).isEmpty();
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
    public RunResult run(Request request, Path folder, Observer observer) throws IOException {
        Player player = player(request);
        RunResult run = run(player, request, folder, observer);
        if (!(player.replacementAfter(run).orElse(null) instanceof Player processes)) {
            return run.ending().isFailure() ? withLeftovers(run, player.nodes()) : run;
        }
        FileTree.delete(run.store().orElseThrow().folder());
        return run(processes, request, folder, observer);
    }

    private RunResult run(Player player, Request request, Path folder, Observer observer) throws IOException {
        return new EmbeddedRun(context(), this, request)
                .run(folder, observer, (disks, journal) -> player.run(request.options(), disks, journal, observer));
    }

    private static RunResult withLeftovers(RunResult failed, NodeFactory nodes) {
        List<String> files = nodes.leftovers().list().stream().map(file -> Printable.text(file.toString())).toList();
        return files.isEmpty() ? failed : failed.with(Finding.of(Code.LEFTOVER_FILES).with("files", Nouns.list(files)));
    }

    private static String name(Request request) {
        return request.file().getFileName().toString();
    }

    public Context context() {
        return programs.builder().context();
    }

    /** A player that runs this program as fast as possible. */
    public Player player(Request request) {
        List<String> stallAt = request.options().stallAt();
        NodeRuntime runtime = runtime(request);
        return new Player(
                switch (runtime) {
                    case Unsupported(String reason) -> throw new NotSimulatableException(reason);
                    case PatchedGo _ when stallAt.stream().anyMatch(at -> ExactStall.parse(at).isPresent()) ->
                            throw new BuildException(
                                    "--stall-at " + stallAt.getFirst() + ": for a Go program, name only the line");
                    case PatchedGo go -> programs.nodesOf(go, stallAt);
                    case ThreadedJvm jvm ->
                            stallAt.isEmpty() ? jvm.program() : jvm.program().stallingAt(StallPlaces.of(stallAt));
                    case NodeRuntime _ when !stallAt.isEmpty() ->
                            throw new BuildException(
                                    "--stall-at needs a Go program with "
                                            + "the patched runtime, or in-process Java with its own threads, and "
                                            + name(request)
                                            + " is neither");
                    case Preloaded process -> programs.nodesOf(process);
                    case SharedJvm jvm -> scripts.load(jvm.build(), request.args());
                },
                context().patience(),
                invariants,
                runtime instanceof ThreadedJvm jvm ? Optional.of(jvm.fallback()) : Optional.empty(),
                longTurns);
    }
}
