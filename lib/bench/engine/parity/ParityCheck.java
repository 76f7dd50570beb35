package bench.engine.parity;

import module java.base;
import bench.base.Context;
import bench.base.Lazy;
import bench.base.io.TemporaryFolder;
import bench.base.text.Printable;
import bench.engine.Engine.Request;
import bench.engine.ProcessDifference;
import bench.engine.SimEngine;
import bench.engine.sim.NodeRuntime.Preloaded;
import bench.engine.sim.NodeRuntime.SharedJvm;
import bench.engine.sim.Player;
import bench.engine.sim.StartScript.OnlyJava;
import bench.node.LaunchSpec;
import bench.node.jvm.ClassFiles;
import bench.node.threads.RedirectTable;
import bench.program.Builder;
import bench.program.java.JavaCommand;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.log.LoggedNodeErrors;

/**
 * Starts a Java program in-process and as a process, and finds how the two differ. The first process runs beside the
 * test, and all else waits until the caller asks. A start script is run itself, unless its Java cannot start the node.
 */
public final class ParityCheck implements AutoCloseable {

    private final SimEngine sim;
    private final Request request;
    private final Context context;

    /** If a start script hides the log of its process, a second setup starts Java directly. */
    private final List<Setup> ofOneNode = new ArrayList<>();

    private final Setup ofTwoNodes;
    private boolean isIncomplete;

    /** One way to start the program as a process. */
    private record Start(Supplier<LaunchSpec> launch, boolean isScript, boolean hidesLog, ParityCache cache) {}

    /** Begins the check of a program whose nodes share the bench's JVM. */
    public ParityCheck(SimEngine sim, Request request) throws IOException {
        Builder builder = sim.programs().builder();
        this.sim = sim;
        this.request = request;
        this.context = sim.context();
        JavaCommand command = request.javaCommand(context).orElseThrow();
        if (request.startScript(context).orElse(null) instanceof OnlyJava script && script.whyNoStart().isEmpty()) {
            List<?> key = List.of(script.java().orElseThrow().toRealPath(), script.redirectsLog());
            ofOneNode.add(
                    new Setup(
                            1,
                            new Start(
                                    script::launch,
                                    true,
                                    script.redirectsLog(),
                                    new ParityCache(builder, request, command, key))));
        }
        if (ofOneNode.isEmpty() || ofOneNode.getFirst().start.hidesLog) {
            Supplier<LaunchSpec> java =
                    new Lazy<>(() ->
                            new LaunchSpec(
                                    Stream.concat(
                                                    request
                                                            .build()
                                                            .map(builder::command)
                                                            .orElseGet(command::startOnOurJdk)
                                                            .stream(),
                                                    command.args().stream())
                                            .toList(),
                                    command.folder().orElse(request.workingFolder(context)),
                                    command.environment()));
            ofOneNode.add(
                    new Setup(1, new Start(java, false, false, new ParityCache(builder, request, command, List.of()))));
        }
        this.ofTwoNodes = new Setup(2, ofOneNode.getLast().start);
        if (ofOneNode.getFirst().result.isEmpty() && !mayShareFiles(command)) {
            ofOneNode.getFirst().firstProcess();
        }
    }

    /** Such a process must wait for its turn: it could lock or overwrite a file of the test's node with its name. */
    private static boolean mayShareFiles(JavaCommand command) {
        return command.classpath().stream()
                .limit(1)
                .anyMatch(own -> ClassFiles.usesFiles(own, name -> !RedirectTable.LIBRARY.has(name)));
    }

    /** How a single node differs. */
    public Optional<ProcessDifference> ofOneNode() {
        return ofOneNode.stream().flatMap(setup -> setup.difference().stream()).findFirst();
    }

    /** Also covers the messages between nodes. That takes further processes only if simulated nodes throw there. */
    public Optional<ProcessDifference> ofCluster() {
        if (ofOneNode().isEmpty()
                && ofTwoNodes.result.isEmpty()
                && !ofTwoNodes.firstSimulated.get().throwsMoreThan(ofOneNode.getLast().firstSimulated.get())) {
            ofTwoNodes.start.cache.write(ofTwoNodes.options, Optional.empty());
            return Optional.empty();
        }
        return ofOneNode().or(ofTwoNodes::difference);
    }

    /** For a node that hangs in this JVM. That takes seconds each time, so it is tried only if its process does not. */
    public Optional<ProcessDifference> ofHangingNode() {
        Setup first = ofOneNode.getFirst();
        try (var _ = context.activities().begin("trying the node as a process")) {
            if (first.result.isEmpty() && !first.firstProcess().completesPromptly()) {
                return Optional.empty();
            }
        }
        return ofOneNode();
    }

    /** Whether a process did not get far enough to be compared, for example because it was silent. */
    public boolean isIncomplete() {
        return isIncomplete;
    }

    @Override
    public void close() {
        ofOneNode.forEach(setup -> setup.process.ifPresent(ProcessTrial::close));
        ofTwoNodes.process.ifPresent(ProcessTrial::close);
    }

    private Player player() {
        return sim.player(request.withOptions(request.options().reset(TestOption.STALL_AT)));
    }

    /** A number of nodes and a way to start them, with the result of their comparison once that is known. */
    private final class Setup {

        private final Start start;
        private final TestOptions options;
        private final Supplier<Trial> firstSimulated = new Lazy<>(() -> simulate(SimulatedTrial.FIRST));
        private Optional<ProcessTrial> process = Optional.empty();
        private Optional<ParityCache.Result> result;

        private Setup(int nodes, Start start) {
            this.start = start;
            options =
                    TestOptions.minimal(request.options().workload(), nodes)
                            .withSeed(1)
                            .withValueFrom(request.options(), TestOption.WITHOUT)
                            .with(TestOption.QUIET_RUN, true);
            result = start.cache.read(options);
        }

        private ProcessTrial firstProcess() {
            process = process.or(() -> Optional.of(new ProcessTrial(start.launch, options)));
            return process.orElseThrow();
        }

        private Trial simulate(SimulatedTrial how) {
            Trial trial = how.run(player(), options);
            return start.hidesLog ? trial.without(Problem.Type.LOGGED_EXCEPTION) : trial;
        }

        private Optional<ProcessDifference> difference() {
            if (result.isEmpty()) {
                try (var _ = context.activities().begin("comparing the node with a process")) {
                    result = Optional.of(new ParityCache.Result(compare()));
                }
            }
            return result.orElseThrow().difference();
        }

        private Optional<ProcessDifference> compare() {
            Trial simulated = firstSimulated.get();
            Trial real = firstProcess().awaitMatchFor(simulated);
            if (real.has(Trial.Flag.JVM_DID_NOT_START) && !start.isScript) { // the user did not choose that JDK
                isIncomplete = true;
                return Optional.empty();
            }
            Optional<ProcessDifference> difference =
                    new TrialComparison(simulated, real)
                            .findDifference(this::simulate, () -> tryProcess(start.launch.get()))
                            .filter(problem -> real.has(problem) || !followsFromLeftovers(problem))
                            .map(problem -> describe(problem, real.has(problem)));
            isIncomplete |= difference.isEmpty() && real.progress() < simulated.requiredProgress();
            // An exception of the process may have its cause outside the program, such as a file that is missing.
            boolean mayHaveThrown = real.problems().anyMatch(each -> start.hidesLog || !each.isOfRequest());
            if ((difference.isPresent() || !isIncomplete) && !mayHaveThrown) {
                start.cache.write(options, difference);
            }
            return difference;
        }

        private Trial tryProcess(LaunchSpec launch) {
            try (ProcessTrial next = new ProcessTrial(() -> launch, options)) {
                return next.awaitMatchFor(firstSimulated.get());
            }
        }

        /** Whether a process has the problem too, once its folder has the files that simulated nodes have left. */
        private boolean followsFromLeftovers(Problem problem) {
            if (!(sim.runtime(request) instanceof SharedJvm)) {
                return false; // other Java uses relative names in this JVM only if its process has the same folder
            }
            LaunchSpec launch = start.launch.get();
            try (TemporaryFolder copy = TemporaryFolder.create("maelstrom-parity-")) {
                LaunchSpec inCopy = new LaunchSpec(launch.words(), copy.path(), launch.environment());
                return player().nodes().leftovers().copyTo(copy.path()) && !tryProcess(inCopy).gotPast(problem);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private ProcessDifference describe(Problem problem, boolean isReal) {
            String cause = LoggedNodeErrors.cause(problem.text()).filter(_ -> isReal).map(". "::concat).orElse("");
            boolean needsRealTime = false;
            if (sim.programs().runtime(request) instanceof Preloaded processes) { // they may differ from real ones, too
                Trial trial =
                        SimulatedTrial.FIRST.run(
                                new Player(sim.programs().nodesOf(processes), context.patience()), options);
                needsRealTime = isReal ? !trial.has(problem) : trial.hasFailed() && !trial.gotPast(problem);
            }
            return new ProcessDifference(
                    (Printable.brief(problem.text()) + cause).replaceFirst("\\.$", ""), isReal, needsRealTime);
        }
    }
}
