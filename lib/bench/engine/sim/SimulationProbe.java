package bench.engine.sim;

import module java.base;
import bench.base.io.LenientText;
import bench.base.term.WaitNotice;
import bench.engine.Engine.Request;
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
import bench.node.go.PatchedGoBuild;
import bench.node.go.StallingBuild;
import bench.node.preload.ShimBuild;
import bench.node.preload.hook.StackHook;
import bench.program.BuildException;
import bench.program.Builder;
import bench.program.ElfFile;
import bench.program.NotSimulatableException;
import bench.program.Program;
import bench.program.discover.WatchedFiles;
import bench.program.go.GoBuildInfo;
import bench.run.Plan;
import bench.run.Simulator;
import bench.run.TestOptions;
import bench.run.TestRun;

/**
 * Simulates programs in any language. Before the first test of a program, a trial starts one node, and sees whether it
 * answers in virtual time, and which process does. Often that is not the one that was started: {@code npx tsx node.ts}
 * starts others before it, and {@code python3} may be a script that looks for the right Python. Then nodes are started
 * as that process, which is faster.
 */
public final class SimulationProbe {

    /** A program starts a program that starts a program. */
    private static final int MOST_TRIALS = 4;

    /**
     * How long a node in Go may compute before its first answer. One that loops until another goroutine has done its
     * part waits for ever if a clock is inside, because one goroutine runs at a time; but a library suits it. A loop
     * that has not ended with the library after the same time waits for a later message, which it would never get.
     */
    private static final Duration CLOCK_PATIENCE = Duration.ofSeconds(3);

    /** How the reason for not using the patched runtime begins if the node loops with it. */
    private static final String LOOPS_WITH_CLOCK = "with that runtime, it has computed";

    private static final Plan NOTHING = new Plan(List.of(), List.of(), List.of(), null);

    private static final Pattern SHELL = Pattern.compile("(.*/)?(ba|da|k|z|fi)?sh");
    private static final Pattern SHELL_SCRIPT = Pattern.compile(
            "(?s)#!\\s*\\S*?(env\\s+)?(\\S*/)?(ba|da|k|z|fi)?sh\\b.*");
    private static final int FIRST_LINE = 100;

    private final Builder builder;
    private final Map<Tried, Fit> known = new HashMap<>();
    /** By the ordinary build, and the lines at which goroutines stall. */
    private final Map<List<Object>, LaunchSpec> stallingLaunches = new HashMap<>();

    /** A program, and when its file was written: somebody may rebuild it between two tests. */
    private record Tried(LaunchSpec launch, FileTime written) {

        private static Tried of(LaunchSpec launch) {
            try {
                return new Tried(launch, Files.getLastModifiedTime(Path.of(launch.words().getFirst())));
            } catch (IOException e) {
                return new Tried(launch, null); // its start says what is wrong
            }
        }
    }

    /**
     * How to start a node.
     *
     * @param library      what gives it virtual time; null if it has a clock for that inside
     * @param silence      why it has not answered; null if it has. It may be wrong, or the simulator may
     * @param whyUnpatched why a Go program has the library in place of the patched runtime; null for all others
     * @param source       what was built with the patched runtime; null for all other programs
     * @param answering    the process that reads the messages, which the launch may start through a script
     */
    private record Fit(LaunchSpec launch, Path library, String silence, String whyUnpatched, Program.GoPackage source,
                       LaunchSpec answering) {

        private Fit(LaunchSpec launch, Path library, String silence, String whyUnpatched) {
            this(launch, library, silence, whyUnpatched, null, launch);
        }

        private boolean answers() {
            return silence == null;
        }
    }

    /** A Go program that was built with the patched runtime, and how it is started. */
    public record PatchedGo(Program.GoPackage source, LaunchSpec launch) {
    }

    public SimulationProbe(Builder builder) {
        this.builder = builder;
    }

    public Builder builder() {
        return builder;
    }

    /** @throws NotSimulatableException if the program cannot live in virtual time */
    public NodeFactory nodes(Request request) {
        Fit fit = fit(request);
        List<String> lines = request.options().stallAt();
        return ExternalSimNode.factory(lines.isEmpty() ? fit.launch : stalling(fit, lines), fit.library);
    }

    private synchronized LaunchSpec stalling(Fit fit, List<String> lines) {
        return stallingLaunches.computeIfAbsent(List.of(Tried.of(fit.launch), lines), _ ->
                fit.launch.of(new StallingBuild(builder.context(), builder.cache(), fit.source).build(lines)));
    }

    /** Nodes of a program with a {@link #preloadedLaunch} that also load this hook. */
    public NodeFactory nodes(Request request, StackHook hook) {
        Fit fit = fit(request);
        return ExternalSimNode.factory(fit.launch, fit.library, Optional.of(hook));
    }

    /** How a node is started with the preloaded library; empty if it has the patched Go runtime. */
    public Optional<LaunchSpec> preloadedLaunch(Request request) {
        return Optional.of(fit(request)).filter(fit -> fit.library != null).map(Fit::launch);
    }

    /** The executable of the process that reads a node's messages, such as an interpreter. */
    public Path answeringProgram(Request request) {
        return Path.of(fit(request).answering.words().getFirst());
    }

    /** Whether it is a program in Go with the simulator's clock inside. */
    public boolean hasClockInside(Request request) {
        return fit(request).library == null;
    }

    /** Empty unless the nodes run with the patched Go runtime. */
    public Optional<PatchedGo> patchedGo(Request request) {
        Fit fit = fit(request);
        return Optional.ofNullable(fit.source).map(source -> new PatchedGo(source, fit.launch));
    }

    /** Why a program cannot live in virtual time on this machine; empty if it can. */
    public Optional<NotSimulatableException> misfit(Request request) {
        try {
            fit(request);
            return Optional.empty();
        } catch (NotSimulatableException e) {
            return Optional.of(e);
        }
    }

    /**
     * Why a Go program runs with the preloaded library; empty if it has the patched runtime, or is not in Go.
     *
     * @throws NotSimulatableException if it cannot live in virtual time
     */
    public Optional<String> whyUnpatched(Request request) {
        return Optional.ofNullable(fit(request).whyUnpatched);
    }

    /**
     * Why a node does not answer in virtual time; empty if it does.
     *
     * @throws NotSimulatableException if it cannot live there
     */
    public Optional<String> silence(Request request) {
        Fit fit = fit(request);
        if (fit.silence != null && !(request.program() instanceof Program.GoPackage)) {
            known.values().remove(fit); // somebody may fix it before the next test. A Go build then has a newer file
        }
        return Optional.ofNullable(fit.silence);
    }

    private synchronized Fit fit(Request request) {
        TestOptions options = request.options();
        if (!(request.program() instanceof Program.GoPackage source)) {
            return remember(request.launch(builder), launch -> fit(launch, options, null));
        }
        Fit withClock;
        try {
            withClock = fitWithClock(request.launchWithClock(builder.context()), source, options);
        } catch (GoPatchException e) { // an error in the source ends the command here, in the ordinary build
            return remember(request.launch(builder), launch -> fit(launch, options, e.getMessage()));
        }
        return withClock.answers() ? withClock
                : remember(request.launch(builder), launch -> fitWithLibraryInstead(withClock, launch, options));
    }

    /** What keeps a clock inside from working may not matter to a library. If it does, the first reason stands. */
    private Fit fitWithLibraryInstead(Fit withClock, LaunchSpec launch, TestOptions options) {
        try {
            Fit withLibrary = fit(launch, options, whySilent(withClock));
            return withLibrary.answers() ? withLibrary : withClock;
        } catch (NotSimulatableException e) {
            return withClock;
        }
    }

    private static String whySilent(Fit withClock) {
        return "with that runtime, it " + firstClause(withClock.silence);
    }

    /** What a node did, without the advice that follows in a {@link #silence}. */
    public static String firstClause(String silence) {
        return silence.split("[:;.] ")[0];
    }

    private Fit remember(LaunchSpec launch, Function<LaunchSpec, Fit> fitting) {
        Tried program = Tried.of(launch);
        Fit fit = known.get(program);
        if (fit == null) {
            fit = fitting.apply(launch);
            known.put(program, fit);
        }
        return fit;
    }

    /** Tries a program with a clock inside. */
    private Fit fitWithClock(LaunchSpec built, Program.GoPackage source, TestOptions options) {
        return remember(built, launch -> {
            NodeFailure broken = new Trial(launch, null).failure(options, 1);
            return new Fit(launch, null, silence(broken, launch, null, options), null, source, launch);
        });
    }

    /** Why a program does not answer its first message, also if it has neighbours; null if it does. */
    private String silence(NodeFailure broken, LaunchSpec launch, Path library, TestOptions options) {
        int nodes = options.settings().nodes().size();
        boolean answers = broken == null || nodes > 1 && !broken.isSimulators()
                && new Trial(launch, library).failure(options, nodes) == null;
        return answers ? null : broken.reason();
    }

    /** @param whySourceIsUnpatched why Go source cannot use the patched runtime; null if --bin names something else */
    private Fit fit(LaunchSpec typed, TestOptions options, String whySourceIsUnpatched) {
        LaunchSpec launch = typed;
        String subject = "";
        for (int i = 0; i < MOST_TRIALS; i++) {
            String whyUnpatched = i == 0 ? whySourceIsUnpatched : null;
            if (whyUnpatched == null && isPatchable(launch)) {
                try {
                    return rebuiltWithClock(launch, options);
                } catch (GoPatchException e) {
                    whyUnpatched = e.getMessage();
                }
            }
            Path library;
            try {
                library = new ShimBuild(builder.context(), builder.cache()).library().file();
                launch = dynamic(launch);
            } catch (NotSimulatableException e) {
                throw misfit(subject, whyUnpatched, e.getMessage());
            }
            boolean loops = whyUnpatched != null && whyUnpatched.startsWith(LOOPS_WITH_CLOCK);
            Trial trial = new Trial(launch, library, loops);
            NodeFailure broken = trial.failure(options, 1);
            if (broken == null) {
                LaunchSpec direct = trial.answering.orElse(launch);
                boolean isSame = direct.words().equals(launch.words());
                boolean isSlower = isSame || isOwnScript(launch)
                        || new Trial(direct, library).failure(options, 1) != null;
                return new Fit(isSlower ? launch : direct, library, null,
                        isSame ? whyUnpatched : whyStartedIsUnpatched(direct, whyUnpatched), null, direct);
            } else if (!broken.isSimulators()) {
                return new Fit(launch, library, silence(broken, launch, library, options), whyUnpatched);
            } else if (broken.reader().isEmpty()) {
                throw misfit(subject, whyUnpatched, broken.reason());
            }
            launch = broken.reader().get();
            subject = "starts " + Path.of(launch.words().getFirst()).getFileName() + ", which ";
        }
        throw new NotSimulatableException("starts one program after the other");
    }

    /** Joins the reasons why a program can use neither the patched runtime, if it is in Go, nor the library. */
    private static NotSimulatableException misfit(String subject, String whyUnpatched, String whyNoLibrary) {
        return new NotSimulatableException(subject + (whyUnpatched == null ? whyNoLibrary
                : "cannot use the patched Go runtime: %s\nWithout that runtime, it %s".formatted(whyUnpatched,
                        whyNoLibrary)));
    }

    /** The reason for the process that answers, if the command has started it; null if it is not in Go. */
    private static String whyStartedIsUnpatched(LaunchSpec answering, String whyCommandIsUnpatched) {
        return !isPatchable(answering) ? null : Objects.requireNonNullElse(whyCommandIsUnpatched,
                "another program starts the node. Name the node's source, as in --bin ./cmd/node");
    }

    /** Whether Go has built the program. One with the race detector is meant for real time. */
    private static boolean isPatchable(LaunchSpec launch) {
        return goProgram(launch).filter(program -> !program.looksForRaces()).isPresent();
    }

    private static Optional<GoBuildInfo> goProgram(LaunchSpec launch) {
        try {
            return GoBuildInfo.of(Path.of(launch.words().getFirst()));
        } catch (IOException e) {
            return Optional.empty(); // it can be started and not read
        }
    }

    /**
     * Builds a Go program again, with the patched runtime, and tries it.
     *
     * @throws GoPatchException if its source is not the same any more, or it does not build or answer
     */
    private Fit rebuiltWithClock(LaunchSpec launch, TestOptions options) {
        GoBuildInfo program = goProgram(launch).orElseThrow();
        if (!program.isCurrent()) {
            throw new GoPatchException(program.whyNotCurrent(builder.context()));
        }
        Path patched = PatchedGoBuild.onPath(builder.context(), builder.cache()).build(program.program());
        Fit fit = fitWithClock(launch.of(patched), program.program(), options);
        if (!fit.answers()) {
            throw new GoPatchException(whySilent(fit));
        }
        return fit;
    }

    /**
     * Builds a program in Go again, so that a library can be loaded into it, if its source is still the same.
     *
     * @throws NotSimulatableException if no library can be loaded into the program
     */
    private LaunchSpec dynamic(LaunchSpec launch) {
        try {
            Path file = Path.of(launch.words().getFirst());
            Optional<GoBuildInfo> program = GoBuildInfo.of(file);
            if (program.filter(GoBuildInfo::looksForRaces).isPresent()) {
                throw new NotSimulatableException(
                        "looks for data races, and virtual time has none: there, one thread runs at a time");
            } else if (!ElfFile.isStatic(file)) {
                return launch;
            } else if (program.filter(GoBuildInfo::isCurrent).isEmpty()) {
                throw new NotSimulatableException(
                        "is linked statically, and virtual time needs a program that loads libraries"
                        + (program.isEmpty() ? ": link it dynamically" : ""));
            }
            Path built = builder.dynamicallyLinked(program.get().program());
            if (ElfFile.isStatic(built)) {
                throw new NotSimulatableException(
                        "is linked statically even with cgo, and virtual time needs a program that loads "
                        + "libraries: check its -ldflags");
            }
            return launch.of(built);
        } catch (BuildException e) {
            throw new NotSimulatableException("has to be built for virtual time, which fails: "
                    + e.getMessage().lines().findFirst().orElse(""));
        } catch (IOException e) {
            return launch; // it can be started and not read; the trial shows what it is
        }
    }

    /** Whether a shell script of the user's starts the node. It may prepare something for each node. */
    private boolean isOwnScript(LaunchSpec launch) {
        boolean isForShell = SHELL.matcher(launch.words().getFirst()).matches(); // then it needs no #!
        return launch.words().stream().map(launch.folder()::resolve).filter(Files::isRegularFile)
                .filter(file -> !WatchedFiles.isInstalled(file, builder.context()))
                .anyMatch(file -> isForShell || isShellScript(file));
    }

    private static boolean isShellScript(Path file) {
        try {
            return SHELL_SCRIPT.matcher(LenientText.head(file, FIRST_LINE)).matches();
        } catch (IOException e) {
            return false; // it is a program that can be started and not read
        }
    }

    /** A run without any operation. One node is quicker than all, but some programs end if they have no neighbours. */
    private final class Trial {

        private final NodeFactory factory;
        private final Duration patience;
        private final String activity;
        private Optional<LaunchSpec> answering = Optional.empty();

        private Trial(LaunchSpec launch, Path library) {
            this(launch, library, false);
        }

        /** @param hasLooped whether it is a Go program that has looped with a clock inside */
        private Trial(LaunchSpec launch, Path library, boolean hasLooped) {
            this.factory = ExternalSimNode.factory(launch, library);
            Duration usual = builder.context().patience();
            this.patience = library == null || hasLooped ? Collections.min(List.of(CLOCK_PATIENCE, usual)) : usual;
            this.activity = hasLooped ? "trying the looping node with the preloaded library"
                    : "waiting for a first answer of the node";
        }

        /**
         * Why the program may not work in virtual time; null if it does. Nodes get the workload's setup only after all
         * have answered init, so a mistake from then on is their own, and the test will show it.
         */
        private NodeFailure failure(TestOptions options, int nodes) {
            Set<String> requestTypes = ConcurrentHashMap.newKeySet();
            NodeFailure broken = run(options, nodes, (_, event) -> {
                if (event instanceof Event.Send send && Message.isClient(send.src())) {
                    requestTypes.add(Json.tree(send.body()).path("type").asString(""));
                }
            }).broken();
            boolean gotSetup = Optional.ofNullable(options.newWorkload().setup())
                    .filter(setup -> requestTypes.contains(setup.path("type").asString())).isPresent();
            return broken != null && (broken.isSimulators() || !gotSetup) ? broken : null;
        }

        private TestRun.Outcome run(TestOptions options, int nodes, Journal journal) {
            TestOptions idle = options.withNodes(options.settings().nodes().subList(0, nodes)).withPlan(NOTHING);
            try (NodeDisks disks = NodeDisks.temporary();
                    WaitNotice _ = WaitNotice.of(builder.context().err(), activity)) {
                return Simulator.run(idle, factory.madeBy(this::overheard), disks::of, journal,
                        TestRun.Observer.NOBODY, patience);
            }
        }

        private SimulatedNode overheard(NodeContext around) {
            ExternalSimNode[] node = new ExternalSimNode[1];
            node[0] = (ExternalSimNode) factory.create(around.with(line -> {
                answering = node[0].answering();
                around.output().hear(line);
            }));
            return node[0];
        }
    }
}
