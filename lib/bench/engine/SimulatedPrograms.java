package bench.engine;

import module java.base;
import bench.base.TextFile;
import bench.engine.Engine.Request;
import bench.record.Journal;
import bench.run.Launch;
import bench.run.Plan;
import bench.run.ProgramNode;
import bench.run.SimulatedNode;
import bench.run.Simulator.NodeFactory;
import bench.run.Simulator.Surroundings;
import bench.run.Simulator;
import bench.run.TestOptions;
import bench.run.TestRun;
import bench.scripts.BuildException;
import bench.scripts.Builder;
import bench.scripts.GoProgram;
import bench.scripts.Misfit;
import bench.scripts.SourceFolder;
import bench.scripts.StaticProgram;

/**
 * Simulates programs in any language. Before the first test of a program, a trial starts one node, and sees whether it
 * answers in virtual time, and which process does. Often that is not the one that was started: {@code npx tsx node.ts}
 * starts others before it, and {@code python3} may be a script that looks for the right Python. Then nodes are started
 * as that process, which is faster.
 */
final class SimulatedPrograms {

    /** A program starts a program that starts a program. */
    private static final int MOST_TRIALS = 4;

    /**
     * How long a node in Go may compute before its first answer. One that loops until another goroutine has done its
     * part waits for ever if a clock is inside, because one goroutine runs at a time; but a library suits it.
     */
    private static final Duration CLOCK_PATIENCE = Duration.ofSeconds(3);

    private static final Plan NOTHING = new Plan(List.of(), List.of(), List.of(), null);

    private static final Pattern SHELL = Pattern.compile("(.*/)?(ba|da|k|z|fi)?sh");
    private static final Pattern SHELL_SCRIPT = Pattern.compile(
            "(?s)#!\\s*\\S*?(env\\s+)?(\\S*/)?(ba|da|k|z|fi)?sh\\b.*");
    private static final int FIRST_LINE = 100;

    private final Builder builder;
    private final Map<Tried, Fit> known = new HashMap<>();

    /** A program, and when its file was written: somebody may build it anew between two tests. */
    private record Tried(Launch launch, FileTime written) {

        private static Tried of(Launch launch) {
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
     * @param library what gives it virtual time; null if it has a clock for that inside
     * @param silence why it has not answered; null if it has. It may be wrong, or the simulator may
     */
    private record Fit(Launch launch, Path library, String silence) {

        private boolean answers() {
            return silence == null;
        }
    }

    SimulatedPrograms(Builder builder) {
        this.builder = builder;
    }

    Builder builder() {
        return builder;
    }

    /** @throws Misfit if the program cannot live in virtual time */
    NodeFactory nodes(Request request) {
        Fit fit = fit(request);
        return ProgramNode.factory(fit.launch, fit.library);
    }

    /** Whether it is a program in Go with the simulator's clock inside. */
    boolean hasClockInside(Request request) {
        return fit(request).library == null;
    }

    /** Whether a program can live in virtual time on this machine. */
    boolean suit(Request request) {
        try {
            fit(request);
            return true;
        } catch (Misfit e) {
            return false;
        }
    }

    /**
     * Why a node does not answer in virtual time; empty if it does.
     *
     * @throws Misfit if it cannot live there
     */
    Optional<String> silence(Request request) {
        Fit fit = fit(request);
        if (fit.silence != null) {
            known.values().remove(fit); // somebody may mend the program before the next test
        }
        return Optional.ofNullable(fit.silence);
    }

    private synchronized Fit fit(Request request) {
        Optional<Fit> withClock = request.launchWithClock().map(launch -> fitWithClock(launch, request.options()));
        if (withClock.filter(Fit::answers).isPresent()) {
            return withClock.get();
        }
        try { // what keeps a clock inside from working may not matter to a library
            return remember(request.launch(builder), launch -> fit(launch, request.options()));
        } catch (Misfit e) {
            return withClock.orElseThrow(() -> e);
        }
    }

    private Fit remember(Launch launch, Function<Launch, Fit> fitting) {
        Tried program = Tried.of(launch);
        Fit fit = known.get(program);
        if (fit == null) {
            fit = fitting.apply(launch);
            known.put(program, fit);
        }
        return fit;
    }

    /** Tries a program with a clock inside. */
    private Fit fitWithClock(Launch built, TestOptions options) {
        return remember(built, launch -> {
            TestRun.Breakdown broken = new Trial(launch, null).run(options, 1).broken();
            return new Fit(launch, null, silence(broken, launch, null, options));
        });
    }

    /** Why a program does not answer its first message, also if it has neighbours; null if it does. */
    private static String silence(TestRun.Breakdown broken, Launch launch, Path library, TestOptions options) {
        int nodes = options.settings().nodes().size();
        boolean answers = broken == null || nodes > 1 && !broken.isSimulators()
                && new Trial(launch, library).run(options, nodes).broken() == null;
        return answers ? null : broken.reason();
    }

    private Fit fit(Launch typed, TestOptions options) {
        Launch launch = typed;
        String subject = "";
        for (int i = 0; i < MOST_TRIALS; i++) {
            Optional<Fit> withClock = withClock(launch).map(again -> fitWithClock(again, options))
                    .filter(Fit::answers);
            if (withClock.isPresent()) {
                return withClock.get();
            }
            Path library = builder.virtualTime();
            launch = dynamic(launch, subject);
            Trial trial = new Trial(launch, library);
            TestRun.Breakdown broken = trial.run(options, 1).broken();
            if (broken == null) {
                Launch direct = trial.answering.orElse(launch);
                boolean isSame = direct.words().equals(launch.words());
                boolean isSlower = isSame || isOwnScript(launch)
                        || new Trial(direct, library).run(options, 1).broken() != null;
                return new Fit(isSlower ? launch : direct, library, null);
            } else if (!broken.isSimulators()) {
                return new Fit(launch, library, silence(broken, launch, library, options));
            }
            launch = broken.reader().orElseThrow(() -> new Misfit(broken.reason()));
            subject = "starts " + Path.of(launch.words().getFirst()).getFileName() + ", which ";
        }
        throw new Misfit("starts one program after the other");
    }

    /** Builds a program in Go again, with a clock inside, if its source is still the same. */
    private Optional<Launch> withClock(Launch launch) {
        try {
            return GoProgram.of(Path.of(launch.words().getFirst())).filter(GoProgram::isCurrent)
                    .flatMap(program -> builder.withClock(program.program())).map(launch::of);
        } catch (IOException e) {
            return Optional.empty(); // it can be started and not read
        }
    }

    /**
     * Builds a program in Go again, so that a library can be loaded into it, if its source is still the same.
     *
     * @param subject what stands before the reason if that cannot be
     */
    private Launch dynamic(Launch launch, String subject) {
        try {
            Path file = Path.of(launch.words().getFirst());
            Optional<GoProgram> program = GoProgram.of(file);
            if (program.filter(GoProgram::looksForRaces).isPresent()) {
                throw new Misfit(subject + "looks for data races, and virtual time has none: there, one thread runs at "
                        + "a time");
            } else if (!StaticProgram.is(file)) {
                return launch;
            } else if (program.isEmpty()) {
                throw new Misfit(subject + "is linked statically, and virtual time needs a program that loads "
                        + "libraries: link it dynamically");
            } else if (!program.get().isCurrent()) {
                throw new Misfit(subject + program.get().advice());
            }
            Path built = builder.executable(program.get().program());
            if (StaticProgram.is(built)) {
                throw new Misfit(subject + "was built by Go without C: virtual time needs a C compiler, such as gcc");
            }
            return launch.of(built);
        } catch (BuildException e) {
            throw new Misfit(subject + "has to be built for virtual time, which fails: "
                    + e.getMessage().lines().findFirst().orElse(""));
        } catch (IOException e) {
            return launch; // it can be started and not read; the trial shows what it is
        }
    }

    /** Whether a shell script of the user's starts the node. It may prepare something for each node. */
    private static boolean isOwnScript(Launch launch) {
        boolean isForShell = SHELL.matcher(launch.words().getFirst()).matches(); // then it needs no #!
        return launch.words().stream().map(Path::of).filter(Files::isRegularFile)
                .filter(file -> !SourceFolder.isInstalled(file))
                .anyMatch(file -> isForShell || isShellScript(file));
    }

    private static boolean isShellScript(Path file) {
        try {
            return SHELL_SCRIPT.matcher(TextFile.head(file, FIRST_LINE)).matches();
        } catch (IOException e) {
            return false; // it is a program that can be started and not read
        }
    }

    /** A run without any operation. One node is quicker than all, but some programs end if they have no neighbours. */
    private static final class Trial {

        private final NodeFactory factory;
        private final Duration patience;
        private Optional<Launch> answering = Optional.empty();

        private Trial(Launch launch, Path library) {
            this.factory = ProgramNode.factory(launch, library);
            this.patience = library == null ? CLOCK_PATIENCE : Simulator.PATIENCE;
        }

        private TestRun.Outcome run(TestOptions options, int nodes) {
            TestOptions idle = options.withNodes(options.settings().nodes().subList(0, nodes)).withPlan(NOTHING);
            try (Disks disks = Disks.temporary()) {
                return Simulator.run(idle, factory.madeBy(this::overheard), disks::of, Journal.NOBODY,
                        TestRun.Observer.NOBODY, patience);
            }
        }

        private SimulatedNode overheard(Surroundings around) {
            ProgramNode[] node = new ProgramNode[1];
            node[0] = (ProgramNode) factory.create(around.with(line -> {
                answering = node[0].answering();
                around.output().hear(line);
            }));
            return node[0];
        }
    }
}
