package bench.search.swarm;

import module java.base;
import bench.check.liveness.Coordination;
import bench.engine.sim.Player;
import bench.history.Journal;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.search.swarm.SwarmResult.Ending;

/**
 * Chooses ever cheaper runs to make in place of one randomized run that got no verdict. They have fewer nodes, and then
 * fewer requests. Their length and their faults stay, because many bugs show only after a long fault.
 */
final class CheaperRuns {

    /** A run that is cut short costs as much as a whole search, so there are only a few attempts. */
    private static final int MAX_RUNS = 4;

    /** Each run that has no fewer nodes than the one before has its requests divided by this. */
    private static final int REQUEST_DIVISOR = 4;

    /** If a run with this few requests is cut short, the nodes' timers cause the work, and fewer would not help. */
    private static final int FEW_REQUESTS = 40;

    /** A partition needs two nodes. */
    private static final int MIN_NODES = 2;

    /** With fewer nodes, no majority is left during a partition. */
    private static final int MIN_NODES_FOR_CONSENSUS = 3;

    // The run that shows whether a program works on a small cluster at all. It has time for an election.
    private static final int TRIAL_SECONDS = 20;
    private static final double TRIAL_RATE = 10;

    private final SwarmPlan plan;
    private final int index;
    private final Player player;

    private int runCount;
    private TestOptions last;
    private List<String> nodes;
    private int requestDivisor = 1;

    /** @param index the index in the plan of the run that got no verdict */
    CheaperRuns(SwarmPlan plan, int index, Player player) {
        this.plan = plan;
        this.index = index;
        this.player = player;
        this.last = plan.drawOptions(index);
        this.nodes = plan.official().settings().nodes();
    }

    /** Returns the run to make after the last one has ended in this way; empty if none is worth making. */
    Optional<TestOptions> next(Ending ending) {
        if (runCount == MAX_RUNS) {
            return Optional.empty();
        }

        boolean isTooCostly = ending == Ending.CUT_SHORT;
        Optional<List<String>> fewerNodes = isTooCostly && runCount == 0 ? smallCluster() : Optional.empty();
        if (fewerNodes.isPresent()) {
            nodes = fewerNodes.get();
        } else if (isTooCostly && expectedRequests(last) <= FEW_REQUESTS) {
            return Optional.empty();
        } else {
            requestDivisor *= REQUEST_DIVISOR;
        }

        // Each run gets other random numbers, or a single large burst of requests would spoil them all.
        runCount++;
        TestOptions drawn = plan.drawOptions(index + runCount * plan.size());
        last = withFewerRequests(drawn.withNodes(nodes)).withoutLimits(); // the limits are for the official sizes
        return Optional.of(last);
    }

    private static double expectedRequests(TestOptions run) {
        return run.has(TestOption.WRITES) ? run.get(TestOption.WRITES) : run.rate() * run.timeLimitSeconds();
    }

    private TestOptions withFewerRequests(TestOptions run) {
        if (run.has(TestOption.WRITES)) {
            return run.with(TestOption.WRITES, Math.ceilDiv(run.get(TestOption.WRITES), requestDivisor));
        }
        return run.with(TestOption.RATE, RunKind.rounded(run.rate() / requestDivisor));
    }

    /** Returns the fewest nodes that can show the bugs of this test; empty if the test has to keep its nodes. */
    private Optional<List<String>> smallCluster() {
        TestOptions official = plan.official();
        boolean needsMajority = official.newWorkload().coordination() == Coordination.CONSENSUS;
        int count = needsMajority ? MIN_NODES_FOR_CONSENSUS : MIN_NODES;
        boolean namesNodes = official.hasWorkloadFile() || official.hotNode().isPresent();
        if (namesNodes || nodes.size() <= count) {
            return Optional.empty();
        }
        return Optional.of(nodes.subList(0, count)).filter(this::worksOn);
    }

    /** Whether the program works on these nodes without faults. A correct one may rely on its test's n4, say. */
    private boolean worksOn(List<String> cluster) {
        TestOptions trial =
                plan.official()
                        .withNodes(cluster)
                        .withoutFaults()
                        .withoutLimits()
                        .shortened(TRIAL_SECONDS)
                        .with(TestOption.RATE, TRIAL_RATE);
        return !SwarmSearch.status(player.play(trial, Journal.NOBODY)).isFailure();
    }
}
