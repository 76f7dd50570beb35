package bench.rules;

import module java.base;

/**
 * The values of {@code --sim-version}, each with the rules that it adds to the version before it. A seed must keep its
 * run, and all these rows are released, so none may change. Whatever changes the history, the search or the verdict of
 * an existing command needs a new rule in a new row. A check that the user must ask for, a warning and better shrinking
 * change none of these, so they need no new row.
 */
public enum SimVersion {
    V1,
    V2(
            Rule.STAGGER_STARTS,
            Rule.THREADS_IN_JVM,
            Rule.CHECK_CONCURRENT_MODIFICATION,
            Rule.CHECK_HIGHEST_OFFSET,
            Rule.CAP_RUNS,
            Rule.FEW_OFFICIAL_REPEATS,
            Rule.LARGER_RUNS),
    V3(
            Rule.START_SCRIPTS_IN_JVM,
            Rule.STALL_ANYWHERE,
            Rule.SIMULATE_JDK_MONITORS,
            Rule.YIELD_IN_RETRY_LOOPS,
            Rule.LOGGING_IN_JVM,
            Rule.EXACT_FALLBACK,
            Rule.INIT_BEFORE_DELAYED,
            Rule.AIMED_FAULTS,
            Rule.CHECK_FINAL_WRITES,
            Rule.AUDIT_COMMITS,
            Rule.READ_ONLY_FINAL_POLLS,
            Rule.READ_RECENT_WRITES,
            Rule.TOLERATE_NO_PROGRESS,
            Rule.EXCUSE_HINDERED_REQUESTS,
            Rule.CAP_STATELESS_RUNS,
            Rule.COUNT_BYTES),
    V4(
            Rule.SERVICE_JITTER,
            Rule.KILL_INSIDE_MOVE,
            Rule.SINGLE_USE_KEYS,
            Rule.PATIENT_AUDITS,
            Rule.PROVOKE_RACES_IN_LARGER_RUNS),
    V5(
            Rule.RECOVERY_PHASE,
            Rule.SOAKS_CHECK_RECOVERY,
            Rule.READS_PROVE_KEYS,
            Rule.CHECK_LISTED_OFFSETS,
            Rule.NULL_IS_NO_REPLY);

    /** The version of a run that no seed or scenario names. */
    public static final int LATEST = values().length;

    private final List<Rule> added;

    SimVersion(Rule... added) {
        this.added = List.of(added);
    }

    /** Returns a new set with all rules of the version with this number. */
    public static Set<Rule> rulesOf(int number) {
        Set<Rule> rules = EnumSet.noneOf(Rule.class);
        for (SimVersion version : values()) {
            if (version.ordinal() < number) {
                rules.addAll(version.added);
            }
        }
        return rules;
    }
}
