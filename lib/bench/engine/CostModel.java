package bench.engine;

import bench.engine.Engine.Request;
import bench.engine.Engines.SimEngine;
import bench.run.TestOptions;
import bench.run.stress.Stress;

/**
 * Estimates the processor time of a run from its options alone, for each kind of node. Searches count their work with
 * it and not with a clock, so that they do the same work on every machine.
 */
public enum CostModel {

    IN_JVM(1, 0.15, 0.5, 6_000),
    PATCHED_GO(5, 0.2, 1, 8_000),
    PROCESS(30, 0.25, 2, 10_000),
    /** A JVM or .NET, which takes long to start. */
    MANAGED_PROCESS(700, 0.5, 3, 15_000);

    /** A client waits for each reply, so it gets no more operations done in a second of virtual time. */
    private static final int MOST_OPERATIONS_OF_A_CLIENT = 1_600;
    /** What each further node adds to the cost of an operation. */
    private static final double REPLICATION = 0.25;
    /** About how long a scenario lasts, in seconds. */
    private static final int SCENARIO_SECONDS = 5;

    private final double startMillis;
    private final double operationMillis;
    private final double nodeSecondMillis;
    private final double searchMillis;

    CostModel(double startMillis, double operationMillis, double nodeSecondMillis, double searchMillis) {
        this.startMillis = startMillis;
        this.operationMillis = operationMillis;
        this.nodeSecondMillis = nodeSecondMillis;
        this.searchMillis = searchMillis;
    }

    public static CostModel of(SimEngine engine, Request request) {
        if (engine.sharesJvm(request)) {
            return IN_JVM;
        }
        if (request.build().isPresent() || request.file().endsWith("java") || request.file().endsWith("dotnet")) {
            return MANAGED_PROCESS;
        }
        return engine.canStall(request) ? PATCHED_GO : PROCESS;
    }

    /** What the short runs of a search may cost together. */
    public double searchMillis() {
        return searchMillis;
    }

    public double millis(TestOptions test) {
        if (test.plan() != null) {
            return millis(test, SCENARIO_SECONDS, test.plan().calls().size());
        }
        double seconds = test.timeLimitSeconds() * (1.0 + Stress.of(test).extraRounds(test.newWorkload()));
        double rate = Math.min(test.rate(), test.settings().concurrency() * MOST_OPERATIONS_OF_A_CLIENT);
        return millis(test, seconds, seconds * rate);
    }

    private double millis(TestOptions test, double seconds, double operations) {
        int nodes = test.settings().nodes().size();
        return nodes * (startMillis + seconds * nodeSecondMillis)
                + operations * operationMillis * (1 + (nodes - 1) * REPLICATION);
    }
}
