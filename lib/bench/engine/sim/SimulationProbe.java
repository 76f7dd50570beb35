package bench.engine.sim;

import module java.base;
import bench.base.io.FileTree;
import bench.engine.BuiltProgram;
import bench.engine.sim.NodeRuntime.PatchedGo;
import bench.engine.sim.NodeRuntime.Preloaded;
import bench.engine.sim.NodeRuntime.Unsupported;
import bench.finding.NodeError;
import bench.node.LaunchSpec;
import bench.node.NodeFactory;
import bench.node.NodeFailure;
import bench.node.external.ExternalSimNode;
import bench.node.go.GoPatchException;
import bench.node.go.GoRuntimeProcess;
import bench.node.go.PatchedGoBuild;
import bench.node.go.StallDirector;
import bench.node.go.StallingBuild;
import bench.node.preload.ShimBuild;
import bench.program.BuildException;
import bench.program.Builder;
import bench.program.ElfFile;
import bench.program.NotSimulatableException;
import bench.program.Program;
import bench.program.go.GoBuildInfo;
import bench.run.TestOptions;

/**
 * Finds out how a program in any language can be simulated with a process for each node, and remembers the answer.
 *
 * <p>A process gets virtual time in one of two ways. A Go program is built with a patched runtime. Any other program,
 * and a Go program that does not work with that runtime, gets a preloaded library that replaces functions of libc.
 *
 * <p>Before a program's first test, a {@link StartupTrial} starts one node, to see whether it answers in virtual time,
 * and which process answers. Often that is not the process that was started: {@code npx tsx node.ts} starts other
 * programs first, and {@code python3} may be a script that looks for the right Python. Nodes are then started directly
 * as the answering process, which is faster.
 */
public final class SimulationProbe {

    /** The longest chain of programs that the probe follows, where each program starts the next one. */
    private static final int MAX_CHAIN_LENGTH = 4;

    /**
     * How long a Go node may compute before its first answer.
     *
     * <p>The patched runtime runs one goroutine at a time. So a node that spins until another goroutine has done its
     * part hangs there, but works with the preloaded library. Such a node gets the same time with the library. If it
     * still spins then, it is waiting for a later message, which it would never get.
     */
    private static final Duration GO_STARTUP_TIMEOUT = Duration.ofSeconds(3);

    private static final String POLLING_ADVICE =
            " In virtual time, a thread that polls keeps the others from running. "
                    + "Let it block or sleep: in Rust, for example, use recv_timeout instead of try_recv.";

    private final Builder builder;

    /** What earlier tests have found out, so that the levels of one program share its trial runs. */
    private final Map<ProgramVersion, NodeRuntime> knownRuntimes = new HashMap<>();

    private final Map<GoVariant, LaunchSpec> goVariants = new HashMap<>();

    /** A program and the time at which its file was written. The user may rebuild the program between two tests. */
    private record ProgramVersion(LaunchSpec launch, FileTime written) {

        static ProgramVersion of(LaunchSpec launch) {
            return new ProgramVersion(launch, FileTree.lastModified(launch.program()));
        }
    }

    /** Identifies a build of a Go program whose goroutines stall at some lines. */
    private record GoVariant(ProgramVersion ordinaryBuild, List<String> stallAt) {}

    /**
     * Why a Go program cannot use the patched runtime.
     *
     * @param hasLooped whether a node with that runtime computed until the simulator gave up
     */
    private record PatchFailure(String reason, boolean hasLooped) {

        static PatchFailure ofBuild(GoPatchException cause) {
            return new PatchFailure(cause.getMessage(), false);
        }

        static PatchFailure ofTrial(NodeFailure failure) {
            boolean hasLooped = failure.kind() == NodeFailure.Kind.LOOP || failure.kind() == NodeFailure.Kind.OVERLOAD;
            return new PatchFailure("with that runtime, it " + failure.firstClause(), hasLooped);
        }
    }

    /**
     * One program in a chain of programs that start each other, such as {@code npx}, {@code tsx} and {@code node}.
     *
     * @param depth how many programs come before this one; 0 for the user's command
     */
    private record ChainLink(LaunchSpec launch, int depth) {

        /** Returns the start of a reason, such as "starts node, which ". Returns "" for the user's own command. */
        String reasonPrefix() {
            return depth == 0 ? "" : "starts " + launch.program().getFileName() + ", which ";
        }
    }

    public SimulationProbe(Builder builder) {
        this.builder = builder;
    }

    public Builder builder() {
        return builder;
    }

    // ---- starting the nodes of a known runtime ----

    /**
     * Returns the factory for the nodes of a Go program.
     *
     * @param stallAt the source lines at which goroutines may stall besides the usual places; may be empty
     * @param director empty if the seed alone decides where goroutines stall
     */
    public NodeFactory nodesOf(PatchedGo go, List<String> stallAt, Optional<StallDirector> director) {
        return ExternalSimNode.patchedGo(stallAt.isEmpty() ? go.launch() : buildWithStalls(go, stallAt), director);
    }

    /** Returns the factory for the nodes of a program with the preloaded library. */
    public NodeFactory nodesOf(Preloaded process) {
        return ExternalSimNode.preloaded(process.launch(), process.library());
    }

    /** Returns how to start a Go program whose goroutines stall at these lines, and builds it unless that was done. */
    private synchronized LaunchSpec buildWithStalls(PatchedGo go, List<String> stallAt) {
        StallingBuild build = new StallingBuild(builder.context(), builder.cache(), go.source());
        GoVariant variant = new GoVariant(ProgramVersion.of(go.launch()), stallAt);
        return goVariants.computeIfAbsent(variant, _ -> go.launch().of(build.build(stallAt)));
    }

    // ---- finding the runtime ----

    /** Returns how a program's nodes run if each is a process. The first call for a program makes trial runs. */
    public synchronized NodeRuntime findRuntime(BuiltProgram program, TestOptions options) {
        if (!(program.source() instanceof Program.GoPackage source)) {
            LaunchSpec launch = program.launch();
            return probeUnlessKnown(program, launch, () -> probe(new ChainLink(launch, 0), options));
        }
        try {
            LaunchSpec patchedBuild = program.launchOf(buildPatched(source));
            return probeUnlessKnown(
                    program, patchedBuild, () -> probeGoPackage(program, patchedBuild, source, options));
        } catch (GoPatchException e) {
            // If the source has an error, the ordinary build fails too, and that ends the command here.
            LaunchSpec ordinaryBuild = program.launch();
            return probeUnlessKnown(
                    program, ordinaryBuild, () -> probeOrdinaryBuild(ordinaryBuild, options, PatchFailure.ofBuild(e)));
        }
    }

    /**
     * Returns the remembered runtime of a launch, or probes it. A failure is not remembered, because the user may fix
     * the program, or install what was missing. Only a Go package's silence is, because a fix gives it a new build.
     */
    private NodeRuntime probeUnlessKnown(BuiltProgram program, LaunchSpec launch, Supplier<NodeRuntime> probe) {
        ProgramVersion version = ProgramVersion.of(launch);
        NodeRuntime runtime = knownRuntimes.containsKey(version) ? knownRuntimes.get(version) : probe.get();
        boolean isSilentGoPackage = runtime.silence().isPresent() && program.source() instanceof Program.GoPackage;
        if (runtime.answers() || isSilentGoPackage) {
            knownRuntimes.put(version, runtime);
        }
        return runtime;
    }

    /**
     * Tries a Go package with the patched runtime, and then its ordinary build with the library. If the node answers
     * with neither, this returns the patched runtime, so that the user sees the first failure.
     */
    private NodeRuntime probeGoPackage(
            BuiltProgram program, LaunchSpec patchedBuild, Program.GoPackage source, TestOptions options) {
        PatchedGo patched = probePatchedBuild(patchedBuild, source, options);
        if (patched.answers()) {
            return patched;
        }
        PatchFailure patchFailure = PatchFailure.ofTrial(patched.silence().orElseThrow());
        NodeRuntime preloaded = probeOrdinaryBuild(program.launch(), options, patchFailure);
        return preloaded.answers() ? preloaded : patched;
    }

    private Path buildPatched(Program.GoPackage source) {
        return PatchedGoBuild.onPath(builder.context(), builder.cache()).build(source);
    }

    /** Starts a node of a patched build, and returns its runtime, which says whether the node has answered. */
    private PatchedGo probePatchedBuild(LaunchSpec patchedBuild, Program.GoPackage source, TestOptions options) {
        LaunchSpec launch = GoRuntimeProcess.withFixedSettings(patchedBuild);
        StartupTrial trial = shortTrial(ExternalSimNode.patchedGo(launch), options, StartupTrial.WAITING_FOR_ANSWER);
        Optional<NodeFailure> failure = trial.runOneNode();
        return new PatchedGo(source, launch, failure.filter(trial::confirmWithWholeCluster));
    }

    /** Tries the ordinary build of a Go package with the library, after its patched build has failed. */
    private NodeRuntime probeOrdinaryBuild(LaunchSpec launch, TestOptions options, PatchFailure patchFailure) {
        return probeWithLibrary(new ChainLink(launch, 0), options, Optional.of(patchFailure));
    }

    /** Finds a program's runtime: the patched one for a Go executable if that works, and otherwise the library. */
    private NodeRuntime probe(ChainLink link, TestOptions options) {
        if (link.depth() >= MAX_CHAIN_LENGTH) {
            return new Unsupported("starts one program after the other");
        }
        if (!isPatchable(link.launch())) {
            return probeWithLibrary(link, options, Optional.empty());
        }

        PatchFailure patchFailure;
        try {
            PatchedGo patched = rebuildAndProbe(link.launch(), options);
            if (patched.answers()) {
                return patched;
            }
            patchFailure = PatchFailure.ofTrial(patched.silence().orElseThrow());
        } catch (GoPatchException e) {
            patchFailure = PatchFailure.ofBuild(e);
        }
        return probeWithLibrary(link, options, Optional.of(patchFailure));
    }

    /**
     * Tries a program with the preloaded library. If the simulator gives up on the program, but has seen it start
     * another program as the node, the other one is probed next.
     *
     * @param patchFailure present if the program is in Go, and cannot use the patched runtime
     */
    private NodeRuntime probeWithLibrary(ChainLink link, TestOptions options, Optional<PatchFailure> patchFailure) {
        Optional<String> whyUnpatched = patchFailure.map(PatchFailure::reason);
        Path library;
        LaunchSpec launch;
        try {
            library = new ShimBuild(builder.context(), builder.cache()).buildWorkingLibrary().file();
            launch = ensureDynamicallyLinked(link.launch());
        } catch (NotSimulatableException e) {
            return unsupported(link.reasonPrefix(), whyUnpatched, e.getMessage());
        }

        StartupTrial trial = trialWithLibrary(launch, library, options, patchFailure);
        Optional<NodeFailure> trialFailure = trial.runOneNode();
        if (trialFailure.isEmpty()) {
            return withFastestLaunch(launch, trial, library, options, whyUnpatched);
        }

        NodeFailure failure = trialFailure.get();
        boolean simulatorGaveUp = failure.mayPassInRealTime();
        if (!simulatorGaveUp) { // the program can be simulated, and has failed by itself
            Optional<NodeFailure> silence = trialFailure.filter(trial::confirmWithWholeCluster);
            return new Preloaded(launch, library, launch, whyUnpatched, silence);
        }
        Optional<LaunchSpec> actualNode = failure.reader(); // another process that has read the node's messages
        if (actualNode.isEmpty()) {
            return unsupported(link.reasonPrefix(), whyUnpatched, reasonWithAdvice(failure));
        }
        return probe(new ChainLink(actualNode.get(), link.depth() + 1), options);
    }

    /** Returns a trial with the preloaded library. It is short if the node has looped with the patched Go runtime. */
    private StartupTrial trialWithLibrary(
            LaunchSpec launch, Path library, TestOptions options, Optional<PatchFailure> patchFailure) {
        NodeFactory nodes = ExternalSimNode.preloaded(launch, library);
        if (patchFailure.isPresent() && patchFailure.get().hasLooped) {
            return shortTrial(nodes, options, "trying the looping node with the preloaded library");
        }
        return new StartupTrial(builder.context(), nodes, options);
    }

    private StartupTrial shortTrial(NodeFactory nodes, TestOptions options, String activity) {
        Duration timeout = Collections.min(List.of(GO_STARTUP_TIMEOUT, builder.context().stuckTimeout()));
        return new StartupTrial(builder.context(), nodes, options, timeout, activity);
    }

    /**
     * Returns the runtime of a command whose node has answered in a trial. If another process than the command's has
     * answered, and works without the command, nodes are started directly as that process.
     */
    private Preloaded withFastestLaunch(
            LaunchSpec command, StartupTrial trial, Path library, TestOptions options, Optional<String> whyUnpatched) {
        Optional<NodeFailure> noSilence = Optional.empty();
        LaunchSpec answering = trial.answeringProcess().orElse(command);
        if (answering.commandLine().equals(command.commandLine())) {
            return new Preloaded(command, library, answering, whyUnpatched, noSilence);
        }

        LaunchSpec launch = command;
        if (!trial.hasRunUserLauncher(command)) {
            NodeFactory directNodes = ExternalSimNode.preloaded(answering, library);
            StartupTrial direct = new StartupTrial(builder.context(), directNodes, options);
            boolean answersWithoutCommand = direct.runOneNode().isEmpty();
            launch = answersWithoutCommand ? answering : command;
        }

        Optional<String> whyNodeIsUnpatched = Optional.empty();
        if (isPatchable(answering)) {
            String advice = "another program starts the node. Name the node's source, as in --bin ./cmd/node";
            whyNodeIsUnpatched = Optional.of(whyUnpatched.orElse(advice));
        }
        return new Preloaded(launch, library, answering, whyNodeIsUnpatched, noSilence);
    }

    private static String reasonWithAdvice(NodeFailure failure) {
        boolean mayPoll = failure.mistake().type() == NodeError.Type.LONG_TURN;
        return mayPoll ? failure.reason() + POLLING_ADVICE : failure.reason();
    }

    /** Joins the reasons why a program can use neither the patched runtime, if it is in Go, nor the library. */
    private static Unsupported unsupported(String prefix, Optional<String> whyUnpatched, String whyNoLibrary) {
        if (whyUnpatched.isEmpty()) {
            return new Unsupported(prefix + whyNoLibrary);
        }
        String aboutRuntime = "cannot use the patched Go runtime: %s\nWithout that runtime, it ";
        return new Unsupported(prefix + aboutRuntime.formatted(whyUnpatched.get()) + whyNoLibrary);
    }

    // ---- rebuilding executables ----

    /** Whether the executable was built by Go, and without the race detector, which is meant for real time. */
    private static boolean isPatchable(LaunchSpec launch) {
        Optional<GoBuildInfo> goBuild = goBuildOf(launch);
        return goBuild.isPresent() && !goBuild.get().hasRaceDetector();
    }

    private static Optional<GoBuildInfo> goBuildOf(LaunchSpec launch) {
        try {
            return GoBuildInfo.of(launch.program());
        } catch (IOException e) {
            return Optional.empty(); // the file may be executable without being readable
        }
    }

    /**
     * Rebuilds a Go executable from its source with the patched runtime, and tries the new build.
     *
     * @throws GoPatchException if the source has changed since the executable was built, or does not build
     */
    private PatchedGo rebuildAndProbe(LaunchSpec launch, TestOptions options) {
        GoBuildInfo goBuild = goBuildOf(launch).orElseThrow();
        if (!goBuild.isCurrent()) {
            throw new GoPatchException(goBuild.whyNotCurrent(builder.context()));
        }
        Path patched = buildPatched(goBuild.toGoPackage());
        return probePatchedBuild(launch.of(patched), goBuild.toGoPackage(), options);
    }

    /**
     * Returns a launch into which a library can be preloaded. That is the given one, unless its executable is linked
     * statically. A static Go executable is rebuilt, if its source has not changed.
     *
     * @throws NotSimulatableException if no library can be loaded into the program
     */
    private LaunchSpec ensureDynamicallyLinked(LaunchSpec launch) {
        try {
            Optional<GoBuildInfo> goBuild = GoBuildInfo.of(launch.program());
            if (goBuild.isPresent() && goBuild.get().hasRaceDetector()) {
                throw new NotSimulatableException(
                        "looks for data races, and virtual time has none: there, one thread runs at a time");
            }
            if (!ElfFile.isStatic(launch.program())) {
                return launch;
            }

            String complaint = "is linked statically, and virtual time needs a program that loads shared libraries";
            if (goBuild.isEmpty()) {
                throw new NotSimulatableException(complaint + ": link it dynamically");
            }
            if (!goBuild.get().isCurrent()) {
                throw new NotSimulatableException(complaint);
            }

            Path rebuilt = builder.dynamicallyLinked(goBuild.get().toGoPackage());
            if (ElfFile.isStatic(rebuilt)) {
                throw new NotSimulatableException(
                        "is linked statically even with cgo, and virtual time needs a program that loads "
                                + "shared libraries: check its -ldflags");
            }
            return launch.of(rebuilt);
        } catch (BuildException e) {
            String firstLine = e.getMessage().lines().findFirst().orElse("");
            throw new NotSimulatableException("has to be built for virtual time, which fails: " + firstLine);
        } catch (IOException e) {
            return launch; // the file may be executable without being readable; the trial shows whether it works
        }
    }
}
