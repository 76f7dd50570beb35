package bench.rules;

import module java.base;

/**
 * The versions of the simulator, which {@code --sim-version} selects. Each constant lists the rules that its version
 * adds to the version before it.
 *
 * <p>A seed must always give the same run. So a version never changes once it is released. A change to the history, the
 * search or the verdict of an existing command needs a new {@link Rule} in a new version. A check that the user must
 * ask for, a warning, and better shrinking change none of these, so they need no new version.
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
            Rule.NULL_IS_NO_REPLY),
    V6(
            Rule.STOP_AT_MESSAGE_LIMIT,
            Rule.ALWAYS_LOSE_UNSYNCED_DATA,
            Rule.TWO_WRITES_RUNS,
            Rule.BULK_INPUT_RUNS,
            Rule.CHECK_RAFT_UNASKED,
            Rule.PROBE_ROUNDS);

    /** The number of the newest version. A run uses it unless its seed or scenario names another version. */
    public static final int LATEST = values().length;

    private final List<Rule> addedRules;

    SimVersion(Rule... addedRules) {
        this.addedRules = List.of(addedRules);
    }

    /** Returns a new, modifiable set with the rules of the version with this number, and of all earlier versions. */
    public static Set<Rule> rulesOf(int number) {
        Set<Rule> rules = EnumSet.noneOf(Rule.class);
        for (SimVersion version : values()) {
            if (version.number() <= number) {
                rules.addAll(version.addedRules);
            }
        }
        return rules;
    }

    private int number() {
        return ordinal() + 1;
    }
}
