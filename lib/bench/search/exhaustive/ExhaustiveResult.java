package bench.search.exhaustive;

import module java.base;
import bench.check.Status;
import bench.run.Plan;
import bench.run.result.Reason;

/**
 * The result of {@code --exhaustive}, which runs a scenario with every choice of a few lost or late messages: first
 * with none, then with one, with two, and so on.
 *
 * @param messages how many messages could be lost or late, in the run where all arrive on time
 * @param sent how many messages that run has between nodes and services. This can be more, because no message is lost
 *     or late once the network has recovered for the final operations
 * @param levels what was tried with 0, 1, 2 and more lost or late messages
 * @param counterexample the run that failed; empty if none did
 * @param hasLaterEnd whether the final operations were moved to a later time than in the scenario, because otherwise no
 *     message could have been lost or late
 */
public record ExhaustiveResult(
        int messages, int sent, List<Level> levels, Optional<Counterexample> counterexample, boolean hasLaterEnd) {

    /**
     * The runs in which exactly {@code messages} messages are lost or late.
     *
     * @param undecided how many of the runs came to no verdict
     * @param isComplete whether all such runs were made. False if the time was up, or if a run failed
     */
    public record Level(int messages, long runs, long undecided, boolean isComplete) {}

    /** A run that fails with the smallest possible number of lost or late messages. */
    public record Counterexample(Plan plan, Reason reason) {}

    /** Whether every possible run was made: the last level has no runs, because nodes never send that many messages. */
    public boolean isEverything() {
        Level last = levels.getLast();
        return last.runs() == 0 && last.isComplete();
    }

    /** Whether the search has shown nothing: nodes send messages, but none of them could be lost or late. */
    public boolean isEmpty() {
        return messages == 0 && sent > 0 && counterexample.isEmpty();
    }

    /** Returns the number of runs of all levels. */
    public long runs() {
        return levels.stream().mapToLong(Level::runs).sum();
    }

    /** Returns the verdict of the whole search. */
    public Status status() {
        if (isEmpty()) {
            return Status.UNKNOWN;
        }
        return counterexample.isPresent() ? Status.INVALID : Status.VALID;
    }
}
