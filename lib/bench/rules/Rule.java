package bench.rules;

import module java.base;

/** A behaviour that only some runs have. Code asks for a rule, and never for the version or option that has set it. */
public enum Rule {

    // ---- how nodes start and run ----

    /** Simulated nodes start up to a second apart. Otherwise their timers fire together, which distorts latencies. */
    STAGGER_STARTS,
    /** Java programs with threads of their own run in the bench's JVM, and not as processes. */
    THREADS_IN_JVM,
    /** A receiver with a long inbox takes its messages faster, so that the simulator does not overload it. */
    DRAIN_LONG_INBOXES,
    /** A restarted node gets {@code init} first. A delayed message that would come before it is lost. */
    INIT_BEFORE_DELAYED,
    /** A few messages to services take a little longer, so that retries do not collide for ever. */
    SERVICE_JITTER,
    /** A kill can land inside a {@code Files.move} that is not atomic. */
    KILL_INSIDE_MOVE,
    /**
     * Under {@code --power-loss}, the seed spares a tenth of all file names, so that one file can be ahead of another.
     * The test kit waives this: a test has only one seed, so it would never lose a byte of such a file.
     */
    SPARE_SOME_FILE_NAMES,

    // ---- Java's threads in the bench's JVM ----

    /** A shell script that only starts Java counts as its {@code java} command, which may ask for headless mode. */
    START_SCRIPTS_IN_JVM,
    /** A thread may stall before any call out of the program, and a strategy inspired by PCT chooses where. */
    STALL_ANYWHERE,
    /** The monitors that the JDK's streams and old collections take themselves are simulated like the program's. */
    SIMULATE_JDK_MONITORS,
    /** A loop that retries without waiting lets time pass, and lets stalled threads go on. */
    YIELD_IN_RETRY_LOOPS,
    /** Log4j 2 and the handlers of {@code java.util.logging} need no processes. */
    LOGGING_IN_JVM,
    /**
     * A suspicion is no reason for processes: an unsupported method must be called and not only referred to, a wait
     * must be inside a parallel stream and not after one, and a linkage error must concern a rewritten class.
     */
    EXACT_FALLBACK,

    // ---- what is tolerated ----

    /** Requests may time out or be refused. In place of the liveness checks, they are repeated after the test. */
    TOLERATE_FAILED_REQUESTS,
    /** Under chaos, in which only safety counts, no request need succeed. */
    TOLERATE_NO_PROGRESS,
    /** A kind of request need not succeed before the recovery phase, which repeats it. */
    TOLERATE_STARVATION,

    /**
     * A kind of request need not succeed if faults have hit each one, as a scenario or aimed faults do on purpose. A
     * correct node may refuse a read during a partition, or while it recovers. The rule needs {@code --require safety}:
     * without that, a scenario whose only read is refused fails with {@code never-succeeded}.
     */
    EXCUSE_HINDERED_REQUESTS,
    /** Final reads may lack values. Nodes then get time to catch up, for as long as they make progress. */
    TOLERATE_LAG,
    /** A scenario needs no final phase, because only the final reads that it has are checked. */
    OPTIONAL_FINAL_READS,

    // ---- what is checked ----

    /** A malformed reply fails the run, and so does an exception that costs a reply. */
    CHECK_HANDLERS,
    /** The final values of registers order the writes of transactions, and a search has runs that look for cycles. */
    CHECK_FINAL_WRITES,
    /** A {@code ConcurrentModificationException} that costs a reply fails a run with requirements. */
    CHECK_CONCURRENT_MODIFICATION,
    /** The quiet run refuses an offset that is too high for upstream Maelstrom's checker of logs. */
    CHECK_HIGHEST_OFFSET,
    /** After a run that requires safety, each node must list the commits of offsets that it has acknowledged. */
    AUDIT_COMMITS,
    /** Under stress, the final polls before that audit commit nothing, because they would restore lost commits. */
    READ_ONLY_FINAL_POLLS,
    /** Under {@code --chaos}, clients of registers write many keys, and mostly read those that were written lately. */
    READ_RECENT_WRITES,
    /** In some stressed runs, each key gets only a few writes or commits, and timers fire between two requests. */
    SINGLE_USE_KEYS,
    /** Audits allow for slow nodes: they list a few commits at a time, and read again after a pending write. */
    PATIENT_AUDITS,
    /** A run that requires liveness, or tolerates failed requests, ends by repeating those until they are served. */
    RECOVERY_PHASE,
    /** Where safety is required, a value that was read proves that its key exists, as an acknowledged write does. */
    READS_PROVE_KEYS,
    /** The quiet run refuses a listed offset that is no number, as the clients of logs do. */
    CHECK_LISTED_OFFSETS,
    /** The work budget takes {@code "in_reply_to": null} for no reply, as all other code does. */
    NULL_IS_NO_REPLY,

    // ---- searching and shrinking ----

    /** A search keeps to the cap of each kind of run. */
    CAP_RUNS,
    /** A search spends little work on repeating an official test that has no limits. */
    FEW_OFFICIAL_REPEATS,
    /** The runs of a search for a workload without state have caps, too. */
    CAP_STATELESS_RUNS,

    /** Once large messages have used up their part of a search's budget, each kind is sure of only one run. */
    COUNT_BYTES,

    /** A search has runs beyond the sizes of its test. */
    LARGER_RUNS,
    /** A search has runs with {@code --aim}, in place of some others. */
    AIMED_FAULTS,
    /** Goroutines stall at the lines of a data race in larger runs, too, which have added clients. */
    PROVOKE_RACES_IN_LARGER_RUNS,
    /** A soak's runs with further faults have {@code --allow-starvation}. */
    SOAKS_CHECK_RECOVERY,
    /** A failure may need a certain size, so shrinking looks for the fewest writes and clients that show it. */
    SHRINK_SIZES;

    /** The section on Java's threads. A program is rewritten and tried again only if one of these differs. */
    public static final Set<Rule> OF_THREADED_JVM = Set.copyOf(EnumSet.range(START_SCRIPTS_IN_JVM, EXACT_FALLBACK));
}
