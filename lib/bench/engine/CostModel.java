package bench.engine;

import module java.base;
import bench.engine.sim.NodeRuntime;
import bench.engine.sim.ProcessFallback;
import bench.net.Network;
import bench.program.ExecDiagnostics;
import bench.program.NotSimulatableException;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.budget.Work;
import bench.run.budget.WorkLimit;
import bench.run.result.RunResult;

/**
 * Estimates how much processor time a simulated run takes. Each constant holds the costs of one kind of node.
 *
 * <p>A run is estimated from its options before it starts, and from its messages after it has ended. Searches count
 * their work with these estimates instead of a clock, so that they do the same work on every machine. All costs are in
 * milliseconds, and were measured with simple nodes on a slow core.
 */
public enum CostModel {
    // The arguments: the costs of a start, a node-second and a message; the budgets for search and shrinking.

    /** An in-process script that uses the helper library, lib/Maelstrom.java. */
    IN_JVM(1, 0.5, 0.075, 6_000, 6_000),

    /** An in-process Java program with its own threads. Each node loads its own copy of the program's classes. */
    THREADED_JVM(7, 1, 0.1, 5_000, 10_000),

    /** An in-process Java program with large libraries that are reset for each node, such as Kotlin's coroutines. */
    THREADED_JVM_WITH_RESET_LIBRARIES(15, 2, 0.2, 6_000, 10_000),

    /** An in-process Java program whose nodes each load large libraries, such as Logback. */
    THREADED_JVM_WITH_LIBRARIES(80, 2, 0.2, 8_000, 15_000),

    /** A Go program that was built with the patched runtime. */
    PATCHED_GO(7, 1, 0.1, 5_000, 10_000),

    /** A process of machine code, such as compiled C or Rust, with the preloaded library. */
    NATIVE(12, 2, 0.125, 5_000, 8_000),

    /** A process of Python, JavaScript or the like. Its start takes most of a short run, so its budgets are larger. */
    INTERPRETED(110, 2, 0.175, 8_000, 20_000),

    /** A JVM or .NET process, which takes even longer to start than an interpreter. */
    MANAGED(700, 3, 0.25, 15_000, 20_000);

    /** A node that loads this many classes uses a large library, which adds hundreds. A solution has a few dozen. */
    private static final int MIN_CLASSES_WITH_LIBRARIES = 80;

    /** Matches the file name of a virtual machine's executable. */
    private static final Pattern VIRTUAL_MACHINE = Pattern.compile("java|dotnet");

    /** Matches the file name of an interpreter, with or without a version, such as {@code python3.12}. */
    private static final Pattern INTERPRETER =
            Pattern.compile("(python|pypy|node|nodejs|deno|bun|ruby|perl|php|lua|luajit|bb|julia|racket)[\\d.]*");

    /**
     * The cost of writing and parsing one character of JSON, in the node and the bench together. It is about the same
     * in every language.
     */
    private static final double CHARACTER_MILLIS = 0.000_1;

    /** The length of a typical message body. The base cost of a message covers this many characters. */
    private static final int TYPICAL_MESSAGE_CHARACTERS = 100;

    /** The most operations that one client completes in a second of virtual time, since it waits for each reply. */
    private static final int MAX_RATE_PER_CLIENT = 1_600;

    /** Each operation takes a request and a reply. */
    private static final int CLIENT_MESSAGES_PER_OPERATION = 2;

    /** The messages that each node beyond the first is assumed to add to an operation. */
    private static final double MESSAGES_PER_PEER = 0.5;

    /** Aimed faults ({@code --aim}) change this many times as often as other faults. */
    private static final int AIMED_FAULT_FACTOR = 3;

    /** The approximate duration of a scenario or a run with {@code --writes}, in seconds of virtual time. */
    private static final int SCENARIO_SECONDS = 5;

    /** A turn without a message costs about this fraction of a message. */
    private static final double WAKE_UP_FRACTION = 0.25;

    /** Nobody handles a lost message, which saves this fraction of its cost. */
    private static final double LOST_MESSAGE_REFUND = 0.5;

    /** With its larger runs and its chaos runs, a search costs about this many times the budget for its short runs. */
    private static final int BUDGETS_PER_SEARCH = 3;

    /**
     * A run may exceed its estimate by this multiple of the search's budget, and so cost as much as a whole search. For
     * a script, that is 240,000 messages or 180 MB. A first attempt that resends every value needs over half of that.
     */
    public static final double USUAL_EXCESS = BUDGETS_PER_SEARCH;

    /**
     * The limit of a run is this many times higher once a final read has succeeded. Such a run goes on only if values
     * are missing, and it is worth more work to find out whether they are lost.
     */
    private static final int CATCH_UP_FACTOR = 4;

    /** The cost of starting one node. */
    private final double startMillis;

    /** The cost of running one node for a second of virtual time, without its messages. */
    private final double nodeSecondMillis;

    /** The cost of one message of typical length. */
    private final double messageMillis;

    private final double searchBudgetMillis;
    private final double shrinkBudgetMillis;

    CostModel(
            double startMillis,
            double nodeSecondMillis,
            double messageMillis,
            double searchMillis,
            double shrinkMillis) {
        this.startMillis = startMillis;
        this.nodeSecondMillis = nodeSecondMillis;
        this.messageMillis = messageMillis;
        this.searchBudgetMillis = searchMillis;
        this.shrinkBudgetMillis = shrinkMillis;
    }

    /**
     * Returns the costs of a host's nodes. If a start script launches the node, the process that answers the
     * messages decides, and not the script.
     */
    public static CostModel of(Host host) {
        return switch (host.runtime()) {
            case NodeRuntime.SharedJvm _ -> IN_JVM;
            case NodeRuntime.ThreadedJvm jvm when jvm.classesPerNode() < MIN_CLASSES_WITH_LIBRARIES -> THREADED_JVM;
            case NodeRuntime.ThreadedJvm jvm when jvm.reusesClasses() -> THREADED_JVM_WITH_RESET_LIBRARIES;
            case NodeRuntime.ThreadedJvm _ -> THREADED_JVM_WITH_LIBRARIES;
            case NodeRuntime.PatchedGo _ -> PATCHED_GO;
            case NodeRuntime.Preloaded process ->
                    host.program().build().isPresent() ? MANAGED : ofExecutable(process.answeringProcess().program());
            case NodeRuntime.Unsupported(String reason) -> throw new NotSimulatableException(reason);
        };
    }

    private static CostModel ofExecutable(Path executable) {
        String name = executable.getFileName().toString();
        if (VIRTUAL_MACHINE.matcher(name).matches()) {
            return MANAGED;
        }
        boolean isInterpreted = INTERPRETER.matcher(name).matches() || !ExecDiagnostics.isNative(executable);
        return isInterpreted ? INTERPRETED : NATIVE;
    }

    /** Whether the nodes are in-process Java programs with their own threads, which the simulator schedules. */
    public boolean hasSimulatedThreads() {
        return this == THREADED_JVM || this == THREADED_JVM_WITH_RESET_LIBRARIES || this == THREADED_JVM_WITH_LIBRARIES;
    }

    /** Returns the budget for all the short randomized runs of one search. */
    public double searchBudgetMillis() {
        return searchBudgetMillis;
    }

    /** Returns about how much a search costs that finds no failure. Shrinking never costs more. */
    public double wholeSearchMillis() {
        return BUDGETS_PER_SEARCH * searchBudgetMillis;
    }

    /** Returns the budget for shrinking a common failure. Meanwhile the user has the verdict, and awaits the trace. */
    public double shrinkBudgetMillis() {
        return shrinkBudgetMillis;
    }

    /** Returns the cost of starting one node. */
    public double startMillis() {
        return startMillis;
    }

    /** Returns the cost of one message whose body has this many characters. */
    public double messageMillis(int characters) {
        return messageMillis + extraSizeMillis(1, characters);
    }

    /**
     * Returns the extra cost of long messages, compared with the same number of messages of typical length.
     *
     * @param characters the length of all their bodies together
     */
    public static double extraSizeMillis(long messages, long characters) {
        return Math.max(0, characters - messages * TYPICAL_MESSAGE_CHARACTERS) * CHARACTER_MILLIS;
    }

    /** Predicts the cost of a run with these options, assuming that its nodes send few messages. */
    public double millis(TestOptions options) {
        int peers = options.settings().nodes().size() - 1;
        double messagesPerOperation = CLIENT_MESSAGES_PER_OPERATION + peers * MESSAGES_PER_PEER;
        return millis(options, expectedOperations(options) * messagesPerOperation);
    }

    /** Returns the cost of a finished run up to its last operation, to compare with the estimate from its options. */
    public double millis(RunResult run) {
        Network.Stats traffic = run.stats();
        return of(run).millis(run.test(), traffic.sent()) + extraSizeMillis(traffic.sent(), traffic.characters());
    }

    /** Returns the cost of all the work of a finished run, including its timers and its closing phases. */
    public double workMillis(RunResult run) {
        return of(run).millis(run.work());
    }

    /** Returns the costs that apply to this run, which may have been repeated with processes. */
    private CostModel of(RunResult run) {
        return ProcessFallback.reasonFor(run).isPresent() ? MANAGED : this;
    }

    private double millis(Work work) {
        double turns = work.messages() - LOST_MESSAGE_REFUND * work.lostMessages() + WAKE_UP_FRACTION * work.wakeUps();
        double sizeMillis = extraSizeMillis(work.messages(), work.characters());
        return work.starts() * startMillis + turns * messageMillis + sizeMillis;
    }

    /** Returns how much a run may cost at most: its estimate, and this multiple of the search's budget. */
    public double maxMillis(TestOptions options, double excess) {
        return millis(options) + excess * searchBudgetMillis;
    }

    /** Returns the usual limit for a run that the bench makes of its own accord. */
    public WorkLimit limitFor(TestOptions options) {
        return limitOf(maxMillis(options, USUAL_EXCESS));
    }

    /** Returns a limit that cuts a run short at this cost. */
    public WorkLimit limitOf(double maxMillis) {
        return work -> millis(work) > maxMillis * (work.isPastFinalRead() ? CATCH_UP_FACTOR : 1);
    }

    /** Returns the cost of a run with this many messages of typical length. */
    private double millis(TestOptions options, double messages) {
        int nodes = options.settings().nodes().size();
        double millisPerNode = startMillis + expectedSeconds(options) * nodeSecondMillis;
        return nodes * millisPerNode + expectedRestarts(options) * startMillis + messages * messageMillis;
    }

    private static double expectedOperations(TestOptions options) {
        if (options.hasPlan()) {
            return options.plan().calls().size();
        }
        if (options.has(TestOption.WRITES)) {
            return options.get(TestOption.WRITES);
        }
        double rate = Math.min(options.rate(), options.settings().concurrency() * MAX_RATE_PER_CLIENT);
        return expectedSeconds(options) * rate;
    }

    /** Returns the number of restarts under {@code --chaos}, where most changes of the fault restart a node. */
    private static double expectedRestarts(TestOptions options) {
        if (!options.get(TestOption.CHAOS) || !options.killsNodes()) {
            return 0;
        }
        int changesPerInterval = options.get(TestOption.AIM) ? AIMED_FAULT_FACTOR : 1;
        return changesPerInterval * expectedSeconds(options) / options.nemesisIntervalSeconds();
    }

    /** Returns the duration of a run in virtual time. Under stress, a run may repeat its workload in extra rounds. */
    private static double expectedSeconds(TestOptions options) {
        if (options.hasPlan() || options.has(TestOption.WRITES)) {
            return SCENARIO_SECONDS;
        }
        double rounds = 1.0 + options.rules().stress().extraRounds(options.newWorkload());
        return options.timeLimitSeconds() * rounds;
    }
}
