package bench.engine;

import module java.base;
import bench.engine.Engine.Request;
import bench.engine.sim.NodeRuntime;
import bench.engine.sim.ProcessFallback;
import bench.net.Network;
import bench.program.ExecDiagnostics;
import bench.program.NotSimulatableException;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.result.RunResult;

/**
 * Estimates the processor time of a run for each kind of node: beforehand from its options, and afterwards from its
 * messages. Searches count their work with it and not with a clock, so that they do the same work on every machine.
 * All numbers are milliseconds, measured with simple nodes on a slow core.
 */
public enum CostModel {
    IN_JVM(1, 0.5, 0.075, 6_000, 6_000, 750),
    /** An ordinary Java program, which each node loads anew. */
    THREADED_JVM(7, 1, 0.1, 5_000, 10_000, 750),
    /** One whose nodes each load many classes of libraries, such as logback or Kotlin's coroutines. */
    THREADED_JVM_WITH_LIBRARIES(80, 2, 0.2, 8_000, 15_000, 750),
    PATCHED_GO(7, 1, 0.1, 5_000, 10_000, 750),
    /** Machine code with the preloaded library, such as C or Rust. */
    NATIVE(12, 2, 0.125, 5_000, 8_000, 650),
    /** Python, JavaScript and the like. Starting them is most of a short run, so they get more time. */
    INTERPRETED(110, 2, 0.175, 8_000, 20_000, 550),
    /** A JVM or .NET, which takes longer still to start. */
    MANAGED(700, 3, 0.25, 15_000, 20_000, 0);

    /** A solution has a few dozen classes of its own, and such a library adds hundreds. */
    private static final int MANY_CLASSES = 80;

    private static final Pattern VIRTUAL_MACHINE = Pattern.compile("java|dotnet");
    private static final Pattern INTERPRETER =
            Pattern.compile("(python|pypy|node|nodejs|deno|bun|ruby|perl|php|lua|luajit|bb|julia|racket)[\\d.]*");

    /** Writing and parsing JSON, in the node and in the bench together. It is about the same in every language. */
    private static final double CHARACTER_MILLIS = 0.000_1;

    /** What the cost of a message includes. */
    private static final int USUAL_CHARACTERS = 100;

    /** A client waits for each reply, so it gets no more operations done in a second of virtual time. */
    private static final int MAX_OPERATIONS_OF_A_CLIENT = 1_600;

    /** The messages that each further node adds to the request and the reply of an operation. */
    private static final double REPLICATION = 0.5;

    /** About how long a scenario or a run with {@code --writes} lasts, in seconds. */
    private static final int SCENARIO_SECONDS = 5;

    private final double startMillis;
    private final double nodeSecondMillis;
    private final double messageMillis;
    private final double searchMillis;
    private final double shrinkMillis;
    private final double replayMillis;

    CostModel(
            double startMillis,
            double nodeSecondMillis,
            double messageMillis,
            double searchMillis,
            double shrinkMillis,
            double replayMillis) {
        this.startMillis = startMillis;
        this.nodeSecondMillis = nodeSecondMillis;
        this.messageMillis = messageMillis;
        this.searchMillis = searchMillis;
        this.shrinkMillis = shrinkMillis;
        this.replayMillis = replayMillis;
    }

    /** The kind is that of the process that answers, which a script may have started. */
    public static CostModel of(SimEngine engine, Request request) {
        return switch (engine.runtime(request)) {
            case NodeRuntime.SharedJvm _ -> IN_JVM;
            case NodeRuntime.ThreadedJvm jvm ->
                    jvm.classesPerNode() < MANY_CLASSES ? THREADED_JVM : THREADED_JVM_WITH_LIBRARIES;
            case NodeRuntime.PatchedGo _ -> PATCHED_GO;
            case NodeRuntime.Preloaded process ->
                    request.build().isPresent() ? MANAGED : of(process.answering().program());
            case NodeRuntime.Unsupported(String reason) -> throw new NotSimulatableException(reason);
        };
    }

    /** Whether the nodes are ordinary Java programs in the bench's JVM. */
    public boolean hasSimulatedThreads() {
        return this == THREADED_JVM || this == THREADED_JVM_WITH_LIBRARIES;
    }

    private static CostModel of(Path program) {
        String name = program.getFileName().toString();
        if (VIRTUAL_MACHINE.matcher(name).matches()) {
            return MANAGED;
        }
        return INTERPRETER.matcher(name).matches() || !ExecDiagnostics.isNative(program) ? INTERPRETED : NATIVE;
    }

    /** What the short runs of a search may cost together. */
    public double searchMillis() {
        return searchMillis;
    }

    /** What shrinking a failure may cost at most. The user has the verdict, and is waiting for the trace. */
    public double shrinkMillis() {
        return shrinkMillis;
    }

    /** What a replay for stacks may cost. Loading a hook and reading the stacks take the rest of a second. */
    public double replayMillis() {
        return replayMillis;
    }

    public double startMillis() {
        return startMillis;
    }

    /** What one message with a body of this length costs. */
    public double messageMillis(int characters) {
        return messageMillis + sizeMillis(1, characters);
    }

    /** What some messages cost beyond as many of the usual length. */
    public static double sizeMillis(long messages, long characters) {
        return Math.max(0, characters - messages * USUAL_CHARACTERS) * CHARACTER_MILLIS;
    }

    /** What a run will cost if its nodes send few messages. */
    public double millis(TestOptions test) {
        double rate = Math.min(test.rate(), test.settings().concurrency() * MAX_OPERATIONS_OF_A_CLIENT);
        double operations =
                test.hasPlan()
                        ? test.plan().calls().size()
                        : test.has(TestOption.WRITES) ? test.get(TestOption.WRITES) : seconds(test) * rate;
        return millis(test, operations * (2 + (test.settings().nodes().size() - 1) * REPLICATION));
    }

    /** What a run with this many messages of the usual length costs. */
    private double millis(TestOptions test, double messages) {
        return test.settings().nodes().size() * (startMillis + seconds(test) * nodeSecondMillis)
                + chaoticRestarts(test) * startMillis
                + messages * messageMillis;
    }

    /** Under {@code --chaos}, most changes of the fault start a node again. Aimed ones come three times as often. */
    private static double chaoticRestarts(TestOptions test) {
        return test.get(TestOption.CHAOS) && test.killsNodes()
                ? (test.get(TestOption.AIM) ? 3 : 1) * seconds(test) / test.nemesisIntervalSeconds()
                : 0;
    }

    /** What a run has cost. */
    public double millis(RunResult run) {
        Network.Stats traffic = run.stats();
        CostModel actual = ProcessFallback.reasonFor(run).isPresent() ? MANAGED : this;
        return actual.millis(run.test(), traffic.sent()) + sizeMillis(traffic.sent(), traffic.characters());
    }

    private static double seconds(TestOptions test) {
        return test.hasPlan() || test.has(TestOption.WRITES)
                ? SCENARIO_SECONDS
                : test.timeLimitSeconds() * (1.0 + test.rules().stress().extraRounds(test.newWorkload()));
    }
}
