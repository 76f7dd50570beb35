package bench.search.swarm;

import module java.base;
import bench.finding.Finding;
import bench.run.TestOptions;
import bench.search.swarm.SwarmResult.Ending;

/**
 * A randomized run that got no verdict, because it was cut short or had too many orders to check. The search has made
 * {@linkplain CheaperRuns cheaper runs} in its place.
 *
 * @param kind the name of the run's kind
 * @param ending how the run itself has ended
 * @param obstacle says what the nodes did to prevent a verdict, if the cheaper runs got none either
 */
public record Replacement(String kind, TestOptions run, Ending ending, Optional<Finding> obstacle) {

    public boolean hasVerdict() {
        return obstacle.isEmpty();
    }
}
