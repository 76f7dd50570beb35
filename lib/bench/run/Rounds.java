package bench.run;

import module java.base;
import bench.history.FaultType;

/** The values of {@code --rounds}: the question that a run asks after each period of chaos. */
public enum Rounds {
    /** Does a bare majority serve a write, whichever nodes it has? */
    MAJORITY,

    /** Does each node serve a read when all faults have ended, although nobody writes? */
    IDLE;

    /** With fewer nodes, a majority needs all of them. */
    private static final int MIN_NODES_FOR_MAJORITY = 3;

    /** Says what a test lacks for these rounds, such as "at least 3 nodes". Returns empty if it can have them. */
    public Optional<String> describeMissingCondition(TestOptions test) {
        if (!test.workload().equals("lin-kv") || !Collections.disjoint(test.without(), Set.of("read", "write"))) {
            return Optional.of("the reads and writes of -w lin-kv");
        }
        if (this == MAJORITY && test.get(TestOption.NODE_COUNT) < MIN_NODES_FOR_MAJORITY) {
            return Optional.of("at least " + MIN_NODES_FOR_MAJORITY + " nodes");
        }
        if (this == MAJORITY && !test.nemesis().equals(Set.of(FaultType.PARTITION))) {
            return Optional.of("--nemesis partition, and no other fault");
        }
        return Optional.empty();
    }

    /** Returns the name on the command line. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
