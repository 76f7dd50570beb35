package bench.engine.sim;

import module java.base;
import bench.base.Context;
import bench.base.io.FileTree;
import bench.history.Event;
import bench.history.Journal;
import bench.net.Message;
import bench.node.LaunchSpec;
import bench.node.NodeContext;
import bench.node.NodeDisks;
import bench.node.NodeFactory;
import bench.node.NodeFailure;
import bench.node.SimulatedNode;
import bench.node.external.ExternalSimNode;
import bench.program.FileHead;
import bench.program.ShellWords;
import bench.program.discover.WatchedFiles;
import bench.run.Plan;
import bench.run.Simulator;
import bench.run.TestOptions;
import bench.run.TestOptions.Waiver;
import bench.run.TestRun;
import bench.run.result.RunResult;

/**
 * Starts a program's processes in a simulated run without any operations, to see whether they answer in virtual time.
 * The trial also records which process answered, since that may not be the one that was started.
 */
final class StartupTrial {

    /** A plan without requests or faults. The nodes get only init and the workload's setup, such as the topology. */
    static final Plan NO_OPERATIONS = new Plan(List.of(), List.of(), List.of());

    /** What the user is told while an ordinary trial runs. */
    static final String WAITING_FOR_ANSWER = "waiting for a first answer of the node";

    private final Context context;
    private final NodeFactory processes;
    private final TestOptions options;
    private final Duration timeout;
    private final String activity;

    private Optional<LaunchSpec> answeringProcess = Optional.empty();

    /** The programs that replaced themselves with exec on the way to the process that answered. */
    private List<LaunchSpec> launchers = List.of();

    /** Creates a trial with the usual timeout. */
    StartupTrial(Context context, NodeFactory processes, TestOptions options) {
        this(context, processes, options, context.stuckTimeout(), WAITING_FOR_ANSWER);
    }

    /**
     * @param processes creates nodes of the class {@link ExternalSimNode}
     * @param timeout   how long a node may compute without waiting before the simulator gives up
     * @param activity  what the user is told while the trial runs
     */
    StartupTrial(Context context, NodeFactory processes, TestOptions options, Duration timeout, String activity) {
        this.context = context;
        this.processes = processes;
        this.options = options;
        this.timeout = timeout;
        this.activity = activity;
    }

    /** Starts a single node, which is quicker than the whole cluster. Returns its failure, or empty if it answered. */
    Optional<NodeFailure> runOneNode() {
        return run(1);
    }

    /**
     * Whether the failure of a single node also holds for the whole cluster. Some programs exit only because they have
     * no neighbours, so this starts all nodes, unless it was the simulator that gave up.
     */
    boolean confirmWithWholeCluster(NodeFailure ofOneNode) {
        int nodeCount = options.settings().nodes().size();
        if (nodeCount == 1 || ofOneNode.mayPassInRealTime()) {
            return true;
        }
        return run(nodeCount).isPresent();
    }

    /** Returns how to start the process that answered, or empty if that is unknown or is the one that was started. */
    Optional<LaunchSpec> answeringProcess() {
        return answeringProcess;
    }

    /**
     * Whether code of the user's has run between the command and the process that answered, such as a shell script.
     *
     * <p>The simulator starts nodes thousands of times, so it skips a launcher if it can. An installed tool, such as
     * {@code cargo run} or {@code poetry run}, can be skipped. The user's own launcher may prepare something for each
     * node, so it must run each time.
     */
    boolean hasRunUserLauncher(LaunchSpec command) {
        List<Path> userFiles = userFilesIn(command);
        boolean isShellCommand = ShellWords.isShell(command.commandLine().getFirst()); // "sh start" needs no shebang
        if (userFiles.stream().anyMatch(file -> isShellCommand || FileHead.of(file).isShellScript())) {
            return true;
        }
        return launchers.stream().anyMatch(launcher -> mayRunUserCode(launcher, userFiles));
    }

    /** Returns the files that a command names, except for those of installed tools. */
    private List<Path> userFilesIn(LaunchSpec command) {
        return command.commandLine().stream()
                .map(command.folder()::resolve)
                .filter(Files::isRegularFile)
                .filter(file -> !WatchedFiles.isInstalled(file, context))
                .toList();
    }

    private boolean mayRunUserCode(LaunchSpec launcher, List<Path> userFiles) {
        Optional<Path> script = scriptOf(launcher);
        if (script.isEmpty() && launcher.program().equals(answeringProcess.orElseThrow().program())) {
            return true; // as in "python3 -m start": the node's interpreter has run code, and we cannot tell whose
        }
        return isAmong(launcher.program(), userFiles) || (script.isPresent() && isAmong(script.get(), userFiles));
    }

    /** Returns the file that the first argument after the options names, as in {@code python3 -u start.py}. */
    private static Optional<Path> scriptOf(LaunchSpec launcher) {
        Optional<String> argument =
                launcher.commandLine().stream().skip(1).filter(word -> !word.startsWith("-")).findFirst();
        return argument.map(launcher.folder()::resolve).filter(Files::isRegularFile);
    }

    private static boolean isAmong(Path executed, List<Path> files) {
        return files.stream().anyMatch(file -> FileTree.isSameFile(file, executed));
    }

    /**
     * Starts this many nodes, and returns a failure that virtual time may have caused.
     *
     * <p>The nodes get the workload's setup only after all of them have answered init. So a node error from then on is
     * a bug of the program, which the test will show. Such an error does not count here, unless the simulator gave up.
     */
    private Optional<NodeFailure> run(int nodeCount) {
        Set<String> requestTypes = ConcurrentHashMap.newKeySet();
        RunResult run = simulate(nodeCount, collectingRequestTypes(requestTypes));

        Optional<String> setupType = options.newWorkload().setup().map(setup -> setup.path("type").asString());
        boolean gotSetup = setupType.isPresent() && requestTypes.contains(setupType.get());
        return run.failure().filter(failure -> failure.mayPassInRealTime() || !gotSetup);
    }

    /** Returns a journal that adds the type of each client request to a set. */
    private static Journal collectingRequestTypes(Set<String> types) {
        return (_, event) -> {
            if (event instanceof Event.Send send && Message.isClient(send.src())) {
                types.add(send.body().type());
            }
        };
    }

    private RunResult simulate(int nodeCount, Journal journal) {
        List<String> ids = options.settings().nodes().subList(0, nodeCount);
        // Staggered starts would let timers fire, and a bug in a timer would then fail the trial.
        TestOptions idle = options.withNodes(ids).withPlan(NO_OPERATIONS).waiving(Waiver.STAGGERED_STARTS);
        try (NodeDisks disks = NodeDisks.temporary();
                var _ = context.activities().begin(activity)) {
            NodeFactory observedNodes = processes.madeBy(this::createObservedNode);
            return Simulator.run(idle, observedNodes, disks::of, journal, TestRun.Observer.NOBODY, timeout);
        }
    }

    /** Creates a node, and records which process is behind it whenever it prints a line. */
    private SimulatedNode createObservedNode(NodeContext nodeContext) {
        AtomicReference<ExternalSimNode> node = new AtomicReference<>(); // the listener must exist before its node
        NodeContext observed =
                nodeContext.with(line -> {
                    answeringProcess = node.get().directLaunch();
                    launchers = node.get().replacedPrograms();
                    nodeContext.output().hear(line);
                });
        node.set((ExternalSimNode) processes.create(observed));
        return node.get();
    }
}
