package bench.search.exhaustive;

import module java.base;
import bench.check.Status;
import bench.run.Plan;
import bench.run.result.Reason;

/**
 * Which runs of a scenario an {@link Exhaustive} search has played, and the run that failed, if one did. Not all
 * messages that are sent can be lost or late: some come when the network is good again.
 *
 * @param hasLaterEnd whether the final operations came later than in the scenario
 */
public record ExhaustiveResult(
        int messages, int sent, List<Level> levels, Optional<Counterexample> counterexample, boolean hasLaterEnd) {

    /** All runs with so many messages lost or late. If they are not complete, time was up, or a run failed. */
    public record Level(int messages, long runs, long undecided, boolean isComplete) {}

    /** A run that fails with the smallest number of messages lost or late. */
    public record Counterexample(Plan plan, Reason reason) {}

    /** Whether there is no further run: as many messages as that are never sent. */
    public boolean isEverything() {
        return levels.getLast().runs() == 0 && levels.getLast().isComplete();
    }

    /** Whether nothing could be tried, although nodes send messages. */
    public boolean isEmpty() {
        return messages == 0 && sent > 0 && counterexample.isEmpty();
    }

    public long runs() {
        return levels.stream().mapToLong(Level::runs).sum();
    }

    public Status ending() {
        if (isEmpty()) {
            return Status.UNKNOWN;
        }
        return counterexample.isPresent() ? Status.INVALID : Status.VALID;
    }
}
