package bench.finding;

import bench.finding.Finding.Kind;
import bench.finding.Finding.Severity;

/** What the bench can notice besides a checker's anomalies. {@code report/explain/findings.txt} has the sentences. */
public enum Code {

    // The test could not begin or end.
    NOT_RUN(Kind.BREAKDOWN, Severity.ERROR),
    NO_RESULTS(Kind.BREAKDOWN, Severity.ERROR),
    DAMAGED_RESULTS(Kind.BREAKDOWN, Severity.ERROR),
    UPSTREAM_BROKE(Kind.BREAKDOWN, Severity.ERROR),
    LIMITS_UNCHECKED(Kind.BREAKDOWN, Severity.ERROR),
    FLOOD(Kind.BREAKDOWN, Severity.ERROR),
    RAFT_UNFINISHED(Kind.BREAKDOWN, Severity.ERROR),

    // From the log of a node.
    MISUSE(Kind.MISUSE, Severity.WARNING),
    BLOCKING_SLEEP(Kind.MISUSE, Severity.WARNING),
    EXCEPTION(Kind.EXCEPTION, Severity.WARNING),
    FAILED_ASSERTION(Kind.EXCEPTION, Severity.WARNING),
    UNCAUGHT_TIMEOUT(Kind.EXCEPTION, Severity.WARNING),
    UNHANDLED_MESSAGE(Kind.EXCEPTION, Severity.WARNING),
    EXCUSED_EXCEPTION(Kind.EXCEPTION, Severity.WARNING),

    // From a replay.
    DEADLOCK(Kind.HANG, Severity.ERROR),

    // From what a node sent.
    DEAF_NODE(Kind.DEAF_NODE, Severity.WARNING),
    MISSING_REPLY(Kind.PROTOCOL, Severity.NOTE),
    LATE_REPLY(Kind.PROTOCOL, Severity.NOTE),
    FORWARDED(Kind.PROTOCOL, Severity.NOTE),
    WRONG_SENDER(Kind.PROTOCOL, Severity.WARNING),
    SEVERAL_ON_A_LINE(Kind.PROTOCOL, Severity.WARNING),
    STRAY_REPLY(Kind.PROTOCOL, Severity.WARNING),
    NOT_A_REPLY(Kind.PROTOCOL, Severity.WARNING),
    SECOND_REPLY(Kind.PROTOCOL, Severity.WARNING),
    MALFORMED_REPLY(Kind.PROTOCOL, Severity.WARNING),
    UNKNOWN_REQUEST(Kind.PROTOCOL, Severity.WARNING),

    // From a search, or from a test of the user.
    FAILED_TEST(Kind.VIOLATION, Severity.ERROR),
    RANDOMIZED_RUN_FAILS(Kind.SEARCH, Severity.ERROR),
    VALID_REPLAY(Kind.SEARCH, Severity.ERROR),
    SHORT_IDS(Kind.SEARCH, Severity.WARNING),
    SUSPECT_RUN(Kind.SEARCH, Severity.WARNING),
    /** A larger run has failed. Programs read this name. */
    WIDE_RUN_FAILS(Kind.SEARCH, Severity.WARNING),
    FAILS_IN_SIMULATION(Kind.SEARCH, Severity.WARNING),
    DATA_RACE(Kind.DATA_RACE, Severity.WARNING),
    MAP_RACE(Kind.DATA_RACE, Severity.ERROR),
    HARMFUL_RACE(Kind.DATA_RACE, Severity.ERROR),
    REMEMBERED_RUN_FAILS(Kind.SEARCH, Severity.NOTE),
    REMEMBERED_FAILURE_FIXED(Kind.SEARCH, Severity.NOTE),
    REMEMBERED_SCENARIO_FAILS(Kind.SEARCH, Severity.WARNING),
    REMEMBERED_RUN_UNDECIDED(Kind.SEARCH, Severity.WARNING),

    // Limits of what a verdict says.
    NEVER_CONCLUSIVE(Kind.UNTESTED, Severity.ERROR),
    NO_REQUESTS(Kind.UNTESTED, Severity.NOTE),
    NO_PARTITION(Kind.UNTESTED, Severity.NOTE),
    FAULT_MISSED(Kind.UNTESTED, Severity.NOTE),
    NO_DEPENDENCIES(Kind.UNTESTED, Severity.NOTE),
    NEEDED_SIZES(Kind.CAVEAT, Severity.NOTE),
    LEFTOVER_FILES(Kind.CAVEAT, Severity.NOTE),
    BENCH_LATE(Kind.CAVEAT, Severity.NOTE),
    KILL_POINT_MISSED(Kind.CAVEAT, Severity.NOTE),
    SLOW_DOES_NOTHING(Kind.CAVEAT, Severity.NOTE),
    NOTHING_LOST(Kind.CAVEAT, Severity.NOTE),
    NODE_NOT_ENDED(Kind.CAVEAT, Severity.NOTE),
    RECOVERY_CUT_SHORT(Kind.CAVEAT, Severity.NOTE),
    AUDIT_FAILED(Kind.CAVEAT, Severity.NOTE),
    AUDIT_UNANSWERED(Kind.CAVEAT, Severity.NOTE),
    EMPTY_POLLS(Kind.CAVEAT, Severity.NOTE),
    UPSTREAM_OVERRULED(Kind.CAVEAT, Severity.NOTE),
    UNREADABLE_HISTORY(Kind.CAVEAT, Severity.NOTE),
    BEYOND_FLY_IO(Kind.CAVEAT, Severity.NOTE),
    RAFT_RULES_HELD(Kind.CAVEAT, Severity.NOTE),
    RAFT_ON_ONE_NODE(Kind.CAVEAT, Severity.NOTE),
    SHRUNK_TO_ONE_NODE(Kind.CAVEAT, Severity.NOTE),
    RAFT_HALF_READ(Kind.CAVEAT, Severity.WARNING),
    NEEDLESS_ELECTIONS(Kind.CAVEAT, Severity.WARNING),
    STRICTER_THAN_UPSTREAM(Kind.CAVEAT, Severity.NOTE),
    INCOMPLETE_JOURNAL(Kind.CAVEAT, Severity.NOTE),
    NOT_STORED(Kind.CAVEAT, Severity.NOTE),
    NOT_REMEMBERED(Kind.CAVEAT, Severity.NOTE),
    NOT_FORGOTTEN(Kind.CAVEAT, Severity.NOTE),
    NO_SOURCE_LINES(Kind.CAVEAT, Severity.NOTE),
    SOURCE_LINES_MISSING(Kind.CAVEAT, Severity.NOTE),

    /** It only carries the trace of such a scenario, and is not among the findings of a test. */
    SCENARIO_PASSES(Kind.CAVEAT, Severity.NOTE),

    // What a pass has not checked.
    NO_SEARCH(Kind.UNCHECKED, Severity.NOTE),
    FEW_RUNS(Kind.UNCHECKED, Severity.NOTE),
    LARGE_MESSAGES(Kind.UNCHECKED, Severity.NOTE),
    RUNS_GIVEN_UP(Kind.UNCHECKED, Severity.NOTE),
    SIZES_NOT_REACHED(Kind.UNCHECKED, Severity.NOTE),
    NO_LARGER_RUNS(Kind.UNCHECKED, Severity.NOTE),
    NO_QUIET_RUN(Kind.UNCHECKED, Severity.NOTE),
    THREADS(Kind.UNCHECKED, Severity.NOTE),
    MEMORY_MODEL(Kind.UNCHECKED, Severity.NOTE),
    COMMITS_UNAUDITED(Kind.UNCHECKED, Severity.NOTE),
    NO_INVARIANTS(Kind.UNCHECKED, Severity.NOTE),
    RAFT_RULES_SUSPENDED(Kind.UNCHECKED, Severity.NOTE),
    RAFT_FIELD_MISSING(Kind.UNCHECKED, Severity.NOTE),
    POWER_LOSS(Kind.UNCHECKED, Severity.NOTE),
    TORN_WRITES(Kind.UNCHECKED, Severity.NOTE),
    SYNCS_GUESSED(Kind.UNCHECKED, Severity.NOTE),
    KILLS_INSIDE_STEPS(Kind.UNCHECKED, Severity.NOTE),
    NO_PARITY(Kind.UNCHECKED, Severity.NOTE),

    // Fallbacks.
    REAL_TIME(Kind.FALLBACK, Severity.NOTE),
    FAILS_BESIDE_OTHERS(Kind.FALLBACK, Severity.NOTE),
    UPSTREAM_ALONE(Kind.FALLBACK, Severity.NOTE),
    BENCH_ALONE(Kind.FALLBACK, Severity.NOTE),
    PRELOADED_LIBRARY(Kind.FALLBACK, Severity.NOTE),
    PROCESSES(Kind.FALLBACK, Severity.NOTE),
    SOME_PROCESSES(Kind.FALLBACK, Severity.NOTE),
    SHARED_JVM(Kind.FALLBACK, Severity.NOTE),
    IGNORED_OPTIONS(Kind.FALLBACK, Severity.NOTE),
    LOG_NOT_REDIRECTED(Kind.FALLBACK, Severity.NOTE),
    SCRIPT_CANNOT_START(Kind.FALLBACK, Severity.WARNING),
    NO_RACE_DETECTOR(Kind.FALLBACK, Severity.NOTE),
    NO_STALLS(Kind.FALLBACK, Severity.NOTE);

    final Kind kind;

    /** The usual one. What else happens in a test can change it. */
    final Severity severity;

    Code(Kind kind, Severity severity) {
        this.kind = kind;
        this.severity = severity;
    }
}
