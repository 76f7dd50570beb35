package bench.engine.parity;

import module java.base;
import bench.base.Context;
import bench.base.Lazy;
import bench.base.io.TemporaryFolder;
import bench.base.text.Printable;
import bench.engine.BuiltProgram;
import bench.engine.Engine.Request;
import bench.engine.ProcessDifference;
import bench.engine.SimEngine;
import bench.engine.sim.NodeRuntime.Preloaded;
import bench.engine.sim.NodeRuntime.SharedJvm;
import bench.engine.sim.Player;
import bench.engine.sim.StartScript.OnlyJava;
import bench.node.LaunchSpec;
import bench.node.jvm.ClassFiles;
import bench.node.threads.classpath.RedirectTable;
import bench.program.java.JavaCommand;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.log.LoggedNodeErrors;

/**
 * Finds out whether a Java program behaves differently in-process and as a real process, which is how upstream
 * Maelstrom runs it. The check starts the program in both ways, sends it the same few requests, and compares the
 * outcomes. One such start is a {@link Trial}.
 *
 * <p>The constructor starts the first process, so that it runs beside the test. All other trials wait until the caller
 * asks for a result. If the program has a start script, the process is started through that script, unless the script's
 * Java cannot run the node.
 */
public final class ParityCheck implements AutoCloseable {

    private final SimEngine sim;
    private final Request request;
    private final Context context;

    /**
     * The comparisons of a single node. There is usually one. If a start script hides its process's log, a second
     * comparison starts Java directly.
     */
    private final List<Comparison> oneNode = new ArrayList<>();

    /** The comparison of a pair of nodes. Only {@link #compareCluster} makes its trials. */
    private final Comparison twoNodes;

    private boolean isIncomplete;

    /** Begins the check of a program whose nodes run in-process. */
    public ParityCheck(SimEngine sim, Request request) throws IOException {
        this.sim = sim;
        this.request = request;
        this.context = sim.context();
        BuiltProgram program = request.program();
        JavaCommand command = program.javaCommand().orElseThrow();

        Optional<OnlyJava> script = program.skippableScript().filter(only -> only.whyNoStart().isEmpty());
        if (script.isPresent()) {
            oneNode.add(new Comparison(1, new Launcher(program, command, script)));
        }
        if (script.isEmpty() || script.get().redirectsLog()) {
            oneNode.add(new Comparison(1, new Launcher(program, command, Optional.empty())));
        }
        Comparison pair = new Comparison(2, oneNode.getLast().launcher);
        boolean hasFixedCluster = pair.options.equals(oneNode.getLast().options); // see forTrial
        this.twoNodes = hasFixedCluster ? oneNode.getLast() : pair;

        // The first process starts now, unless it uses files. Running beside the test, such a process could lock or
        // overwrite a file of the test's node with the same name.
        Comparison first = oneNode.getFirst();
        if (!first.hasResult() && !usesFiles(command)) {
            first.startFirstProcess();
        }
    }

    /** Whether the program's own classes, those in the first entry of its classpath, use the JDK's file classes. */
    private static boolean usesFiles(JavaCommand command) {
        if (command.classpath().isEmpty()) {
            return false;
        }
        return ClassFiles.usesFiles(command.classpath().getFirst(), name -> !RedirectTable.LIBRARY.includes(name));
    }

    /** Returns how a single node differs, or empty if it does not. */
    public Optional<ProcessDifference> compareOneNode() {
        for (Comparison comparison : oneNode) {
            Optional<ProcessDifference> difference = comparison.compareUnlessKnown();
            if (difference.isPresent()) {
                return difference;
            }
        }
        return Optional.empty();
    }

    /**
     * Returns how a single node differs, or else how two nodes do, which also covers the messages between nodes. Two
     * processes are started only if two simulated nodes throw an exception or crash where a single one does not.
     */
    public Optional<ProcessDifference> compareCluster() {
        Optional<ProcessDifference> ofOneNode = compareOneNode();
        if (ofOneNode.isPresent()) {
            return ofOneNode;
        }
        if (!twoNodes.hasResult()) {
            Trial pair = twoNodes.firstSimulated.get();
            Trial single = oneNode.getLast().firstSimulated.get();
            if (!pair.throwsMoreThan(single)) {
                twoNodes.store(Optional.empty());
                return Optional.empty();
            }
        }
        return twoNodes.compareUnlessKnown();
    }

    /**
     * Returns how a single node differs, for a node that hangs in-process. Each simulated trial of such a node takes
     * seconds, so those trials are made only if the process does not hang as well.
     */
    public Optional<ProcessDifference> compareHangingNode() {
        Comparison first = oneNode.getFirst();
        try (var _ = context.activities().begin("starting your program on its own")) {
            if (!first.hasResult()) {
                boolean processCompletes = first.startFirstProcess().awaitPromptCompletion();
                if (!processCompletes) {
                    return Optional.empty();
                }
            }
        }
        return compareOneNode();
    }

    /** Whether a process did not get far enough to be compared, for example because it never answered. */
    public boolean isIncomplete() {
        return isIncomplete;
    }

    /** Kills the processes that are still running. */
    @Override
    public void close() {
        oneNode.forEach(Comparison::close);
        twoNodes.close();
    }

    /** Returns the in-process nodes, without the stalls that the user may have asked for in the test. */
    private Player inProcessPlayer() {
        TestOptions withoutStalls = request.options().reset(TestOption.STALL_AT);
        return sim.player(request.withOptions(withoutStalls));
    }

    /** One way to start the program as a real process: through the user's start script, or else with Java itself. */
    private static final class Launcher {

        private final Supplier<LaunchSpec> launch;
        private final boolean isScript;

        /** Whether the script redirects stderr, so that the bench cannot see logged exceptions. */
        private final boolean hidesLog;

        private final ParityCache cache;

        Launcher(BuiltProgram program, JavaCommand command, Optional<OnlyJava> script) throws IOException {
            this.launch = script.isPresent() ? script.get()::launch : new Lazy<>(() -> directLaunch(program, command));
            this.isScript = script.isPresent();
            this.hidesLog = isScript && script.get().redirectsLog();
            this.cache = new ParityCache(program, command, script);
        }

        private static LaunchSpec directLaunch(BuiltProgram program, JavaCommand command) {
            List<String> java =
                    program.build().map(program.builder()::command).orElseGet(command::commandLineForBenchJdk);
            List<String> commandLine = Stream.concat(java.stream(), command.args().stream()).toList();
            Path folder = command.folder().orElse(program.workingFolder());
            return new LaunchSpec(commandLine, folder, command.environment());
        }
    }

    /** Compares in-process nodes with processes, for one number of nodes and one way to start the processes. */
    private final class Comparison {

        private final Launcher launcher;
        private final TestOptions options;
        private final Supplier<Trial> firstSimulated = new Lazy<>(() -> simulate(SimulatedTrial.FIRST));

        /** Null until it is started. */
        private ProcessTrial firstProcess;

        /** Empty until it is known, either from the cache or from trials. */
        private Optional<ParityCache.Result> result;

        Comparison(int nodeCount, Launcher launcher) {
            this.launcher = launcher;
            this.options =
                    request.options()
                            .forTrial(nodeCount)
                            .withSeed(1)
                            .withValueFrom(request.options(), TestOption.WITHOUT)
                            .with(TestOption.QUIET_RUN, true);
            this.result = launcher.cache.read(options);
        }

        boolean hasResult() {
            return result.isPresent();
        }

        /** Starts the first trial with processes in the background, unless it has been started, and returns it. */
        ProcessTrial startFirstProcess() {
            if (firstProcess == null) {
                firstProcess = ProcessTrial.start(launcher.launch, options);
            }
            return firstProcess;
        }

        /** Returns the difference, and first makes the trials if it is not known yet. */
        Optional<ProcessDifference> compareUnlessKnown() {
            if (!hasResult()) {
                try (var _ = context.activities().begin("checking that your program also works on its own")) {
                    result = Optional.of(new ParityCache.Result(compareAndStore()));
                }
            }
            return result.orElseThrow().difference();
        }

        void store(Optional<ProcessDifference> difference) {
            launcher.cache.write(options, difference);
        }

        void close() {
            if (firstProcess != null) {
                firstProcess.close();
            }
        }

        /** Makes the trials, and stores their result if it is certain enough to hold for later tests. */
        private Optional<ProcessDifference> compareAndStore() {
            Trial simulated = firstSimulated.get();
            Trial real = startFirstProcess().awaitComparableTo(simulated);
            if (real.has(Trial.Flag.JVM_DID_NOT_START) && !launcher.isScript) {
                isIncomplete = true; // the bench chose that JDK, so the program is not to blame
                return Optional.empty();
            }

            Optional<ProcessDifference> difference = findDifference(simulated, real);
            boolean hasGotFarEnough = real.progress() >= simulated.requiredProgress();
            if (difference.isEmpty() && (!hasGotFarEnough || simulated.has(Trial.Flag.TOO_SLOW_TO_COMPARE))) {
                isIncomplete = true;
            }

            if (holdsForLaterTests(difference, real)) {
                store(difference);
            }
            return difference;
        }

        private boolean holdsForLaterTests(Optional<ProcessDifference> difference, Trial real) {
            if (difference.isEmpty() && isIncomplete) {
                return false; // a process that gets further may still differ
            }
            // An exception in the process may have an outside cause, such as a missing file. If the log is hidden, any
            // problem may come from an exception.
            boolean mayHaveThrown =
                    real.problems().anyMatch(problem -> launcher.hidesLog || !problem.isRequestOutcome());
            return !mayHaveThrown;
        }

        private Optional<ProcessDifference> findDifference(Trial simulated, Trial real) {
            TrialComparison trials = new TrialComparison(simulated, real);
            Optional<Problem> found = trials.findDifference(this::simulate, () -> runProcess(launcher.launch.get()));
            if (found.isEmpty()) {
                return Optional.empty();
            }

            Problem problem = found.get();
            boolean isOfProcess = real.has(problem);
            if (!isOfProcess && isCausedByLeftoverFiles(problem)) {
                return Optional.empty();
            }
            String symptom = symptomOf(problem, isOfProcess);
            return Optional.of(new ProcessDifference(symptom, isOfProcess, needsRealTime(problem, isOfProcess)));
        }

        /** Makes an in-process trial. If the process's log is hidden, logged exceptions cannot be compared. */
        private Trial simulate(SimulatedTrial variant) {
            Trial trial = variant.run(inProcessPlayer(), options);
            return launcher.hidesLog ? trial.without(Problem.Type.LOGGED_EXCEPTION) : trial;
        }

        private Trial runProcess(LaunchSpec launch) {
            try (ProcessTrial process = ProcessTrial.start(() -> launch, options)) {
                return process.awaitComparableTo(firstSimulated.get());
            }
        }

        /**
         * Whether an in-process problem comes from files that earlier simulated nodes have left behind. To find out,
         * this starts a process in a folder with copies of those files, and sees whether that process has it too.
         */
        private boolean isCausedByLeftoverFiles(Problem problem) {
            if (!(request.host().runtime() instanceof SharedJvm)) {
                // Other Java programs may use relative file names in-process only if their process has the same folder.
                return false;
            }
            LaunchSpec launch = launcher.launch.get();
            try (TemporaryFolder folder = TemporaryFolder.create("maelstrom-parity-")) {
                boolean hasLeftovers = inProcessPlayer().nodes().leftovers().copyTo(folder.path());
                if (!hasLeftovers) {
                    return false;
                }
                Trial withLeftovers =
                        runProcess(new LaunchSpec(launch.commandLine(), folder.path(), launch.environment()));
                return !withLeftovers.gotPast(problem);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        /** Returns the problem's text for the user. An error of the process gets its likely cause, if known. */
        private static String symptomOf(Problem problem, boolean isOfProcess) {
            String symptom = Printable.brief(problem.text());
            Optional<String> cause = LoggedNodeErrors.cause(problem.text());
            if (isOfProcess && cause.isPresent()) {
                symptom += ". " + cause.get();
            }
            return symptom.replaceFirst("\\.$", "");
        }

        /**
         * Whether processes in virtual time also differ from the real process, so that only real time helps. This makes
         * one more trial, with such processes.
         */
        private boolean needsRealTime(Problem problem, boolean isOfProcess) {
            if (!(request.hosts().processes().runtime() instanceof Preloaded processes)) {
                return false;
            }
            Player player = new Player(sim.programs().nodesOf(processes), context.stuckTimeout());
            Trial inVirtualTime = SimulatedTrial.FIRST.run(player, options);
            if (isOfProcess) {
                return !inVirtualTime.has(problem); // virtual time hides the real process's problem
            }
            // The problem is that of the in-process node. Simulated processes are no help if they fail there, too.
            return inVirtualTime.hasFailed() && !inVirtualTime.gotPast(problem);
        }
    }
}
