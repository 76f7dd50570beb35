package bench.workload;

/** A behaviour of a workload's clients or checkers that only some runs have, because of their options. */
public enum WorkloadRule {
    /** The final reads may lack values. The nodes then get time to catch up, for as long as they make progress. */
    TOLERATE_LAG,

    /** A client whose request has timed out stays connected, so that a slow node can still deliver its reply. */
    ACCEPT_LATE_REPLIES,

    /**
     * The final polls of the Kafka workload commit nothing. Their commits would otherwise restore the lost commits that
     * the audit of commits looks for.
     */
    READ_ONLY_FINAL_POLLS
}
