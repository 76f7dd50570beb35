package bench.search.swarm;

import module java.base;
import bench.search.RecordedRun;

/**
 * What randomized runs have shown so far.
 *
 * @param ran        how many runs came to a verdict
 * @param unjudged   how many came to none
 * @param failures   the runs that failed, unless there are so few that they count as chance
 * @param hasSuspect whether any run has failed, even by chance
 * @param shortIds   evidence against the node that needs no failing run
 */
public record SwarmResult(int ran, int unjudged, List<RecordedRun> failures, boolean hasSuspect,
                          Optional<IdEntropyEstimator> shortIds) {

    static final SwarmResult NONE = new SwarmResult(0, 0, List.of(), false, Optional.empty());

    public boolean showsBug() {
        return !failures.isEmpty() || shortIds.filter(IdEntropyEstimator::areProven).isPresent();
    }

    /** The failure that is the easiest to understand. */
    public Optional<RecordedRun> smallest() {
        return failures.stream().min(Comparator.comparingLong(run -> run.result().operations()));
    }
}
