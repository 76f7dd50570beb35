package bench.check.liveness;

import module java.base;
import bench.base.text.Times;
import bench.check.Phrases;
import bench.check.Violation;

/**
 * Finds a node that failed its final read, which follows the end of all faults and a pause for recovery.
 *
 * @param isStressed whether this is one of the many runs of a search, whose clients send requests in bursts
 */
record FinalReadChecker(Coordination coordination, boolean isStressed) {

    /**
     * How many reads in a row must fail before an error in a final read counts in a randomized run. A search has
     * thousands of final reads, so a rare error hits some of them, but not this many in a row.
     */
    private static final int MIN_FAILED_READS = 3;

    /**
     * Returns a violation for the first node whose last read is a final read that should not have failed.
     *
     * @param attempts  all attempts of the run
     * @param unexcused the attempts that neither a fault nor an election excuses
     */
    Optional<Violation> findViolation(List<Attempt> attempts, List<Attempt> unexcused) {
        List<Attempt> finalAttempts = unexcused.stream().filter(attempt -> attempt.end().isFinal()).toList();
        List<Attempt> reads = attempts.stream().filter(attempt -> attempt.end().f().equals("read")).toList();
        for (List<Attempt> readsOfNode : Attempt.groupBy(reads, Attempt::node)) {
            Attempt lastRead = readsOfNode.getLast();
            boolean isFailedFinalRead = !lastRead.isServed() && finalAttempts.contains(lastRead);
            if (isFailedFinalRead && !isTolerated(readsOfNode, finalAttempts)) {
                Violation.Proof proof = _ -> List.of(describe(lastRead));
                return Optional.of(new Violation(lastRead.anomaly(), List.of(), List.of(lastRead.end()), proof));
            }
        }
        return Optional.empty();
    }

    /** Whether a correct node may fail the last of these reads. */
    private boolean isTolerated(List<Attempt> readsOfNode, List<Attempt> finalAttempts) {
        Attempt lastRead = readsOfNode.getLast();

        // Final reads may conflict with each other, but then one must win.
        if (lastRead.mayBeConflictUnder(coordination) && finalAttempts.stream().anyMatch(Attempt::isServed)) {
            return true;
        }
        // A search tolerates a rare error reply. Outside a search, or without any reply, a single failure counts.
        if (!isStressed || lastRead.isTimedOut()) {
            return false;
        }
        return Attempt.trailingFailures(readsOfNode).size() < MIN_FAILED_READS;
    }

    private static String describe(Attempt read) {
        return "%s failed its final read at %s%s."
                .formatted(read.node(), Times.seconds(read.begin().time()), Phrases.because(read.end()));
    }
}
