package bench.rules;

import module java.base;

/**
 * A switch for a behaviour that only some runs have. A rule is turned on by a version of the simulator (see
 * {@link SimVersion}), or by an option such as {@code --allow-slow}. That is how the simulator can change while the
 * seeds of earlier releases still give the same runs.
 *
 * <p>Code asks for a rule, as in {@code options.follows(Rule.TOLERATE_LAG)}, and never for the version or the option
 * that has turned it on.
 *
 * <p>Some terms recur below. The <em>official run</em> is a level's test as fly.io defines it, and a <em>search</em> is
 * the series of randomized runs that follows. The <em>quiet run</em> has no faults, and compares each reply with a
 * model. An <em>audit</em> reads the state of all nodes after a run. A <em>stressed</em> run is one with
 * {@code --stress}, and a <em>soak test</em> continues a search for as many runs as the user asks.
 */
public enum Rule {

    // ---- how nodes start and run ----

    /** Simulated nodes start up to a second apart. Otherwise their timers fire together, which distorts latencies. */
    STAGGER_STARTS,

    /** Java programs with threads of their own run in-process, and not as separate processes. */
    THREADS_IN_JVM,

    /** A node with a long inbox receives its messages faster, so that the simulator does not overload it. */
    DRAIN_LONG_INBOXES,

    /** A restarted node gets {@code init} first. A delayed message that would arrive before {@code init} is lost. */
    INIT_BEFORE_DELAYED,

    /** A few messages to services take a little longer, so that the retries of two nodes do not collide for ever. */
    SERVICE_JITTER,

    /** A node can be killed in the middle of a {@code Files.move} that is not atomic. */
    KILL_INSIDE_MOVE,

    /**
     * Under {@code --power-loss}, the seed chooses a tenth of all file names whose files lose no data, so that one file
     * can be ahead of another. The test kit turns this off: a test has only one seed, so it would never lose a byte of
     * such a file.
     */
    SPARE_SOME_FILE_NAMES,

    /**
     * If {@link #SPARE_SOME_FILE_NAMES} spares all files that have unsynced data, one of them loses that data anyway. A
     * node that never syncs its only file would otherwise pass with a tenth of all seeds.
     */
    ALWAYS_LOSE_UNSYNCED_DATA,

    // ---- Java programs that run in-process with their own threads ----
    // OF_THREADED_JVM is the range from the first to the last rule of this section.

    /** A shell script that only starts Java is treated as its {@code java} command, which may set headless mode. */
    START_SCRIPTS_IN_JVM,

    /**
     * A thread may be stalled before any call that leaves the program's own code. A strategy inspired by PCT
     * (probabilistic concurrency testing) chooses where.
     */
    STALL_ANYWHERE,

    /** The monitors that the JDK's streams and legacy collections lock internally are simulated like the program's. */
    SIMULATE_JDK_MONITORS,

    /** A loop that retries without waiting lets virtual time pass, and lets stalled threads continue. */
    YIELD_IN_RETRY_LOOPS,

    /** A program can use Log4j 2 or the handlers of {@code java.util.logging}, and still run in-process. */
    LOGGING_IN_JVM,

    /**
     * A program falls back to separate processes only when that is really necessary. An unsupported method must be
     * called, and not merely referenced. A wait must be inside a parallel stream, and not after one. A linkage error
     * must concern a rewritten class.
     */
    EXACT_FALLBACK,

    // ---- what is tolerated ----

    /** Requests may time out or be refused. Instead of failing the liveness checks, they are repeated after the run. */
    TOLERATE_FAILED_REQUESTS,

    /** Under {@code --chaos}, where only safety counts, a run may pass even if no request succeeds. */
    TOLERATE_NO_PROGRESS,

    /** All requests of one type may fail during the run, if that type is served in the {@link #RECOVERY_PHASE}. */
    TOLERATE_STARVATION,

    /**
     * All requests of one type may fail if a fault has hit each of them, as a scenario or {@code --aim} does on
     * purpose. A correct node may refuse a read during a partition, or while it recovers. The rule needs
     * {@code --require safety}: without that, a scenario whose only read is refused fails with {@code never-succeeded}.
     */
    EXCUSE_HINDERED_REQUESTS,

    /** The final reads may lack values. The nodes then get time to catch up, for as long as they make progress. */
    TOLERATE_LAG,

    /** A scenario need not end with final reads. Only the final reads that it contains are checked. */
    OPTIONAL_FINAL_READS,

    // ---- what is checked ----

    /** A malformed reply fails the run, and so does an exception that leaves a request unanswered. */
    CHECK_HANDLERS,

    /**
     * The final values of registers are used to order the writes of transactions. A search also has runs that look for
     * cycles in that order.
     */
    CHECK_FINAL_WRITES,

    /** A {@code ConcurrentModificationException} that leaves a request unanswered fails a run with requirements. */
    CHECK_CONCURRENT_MODIFICATION,

    /** The quiet run of the Kafka workload rejects an offset that is too high for upstream Maelstrom's checker. */
    CHECK_HIGHEST_OFFSET,

    /** After a Kafka run that requires safety, each node must list the committed offsets that it has acknowledged. */
    AUDIT_COMMITS,

    /**
     * In a stressed Kafka run, the final polls commit nothing. Their commits would otherwise restore the lost commits
     * that {@link #AUDIT_COMMITS} looks for.
     */
    READ_ONLY_FINAL_POLLS,

    /** Under {@code --chaos}, clients of registers write many keys, and mostly read the keys written most recently. */
    READ_RECENT_WRITES,

    /**
     * In some stressed runs, each key gets only a few writes or commits, so that no later write hides a lost one. The
     * nodes' timers get to fire between two requests.
     */
    SINGLE_USE_KEYS,

    /**
     * Audits allow for slow nodes. They ask for only a few committed offsets at a time, and read again if a pending
     * write may explain why the nodes differ.
     */
    PATIENT_AUDITS,

    /**
     * A run that requires liveness, or that tolerates failed requests, ends with a recovery phase. That phase repeats
     * the failed requests until they are served.
     */
    RECOVERY_PHASE,

    /**
     * Under {@code --bulk-input}, a single request without an answer or an excuse violates liveness, unless the
     * workload's requests can conflict. A node that loses lines would pass the usual count of failures, because a
     * client whose request is lost waits for seconds, and the other client's requests then arrive alone.
     */
    ANSWER_EVERY_REQUEST,

    /** If safety is required, a successful read proves that its key exists, just as an acknowledged write does. */
    READS_PROVE_KEYS,

    /** The quiet run of the Kafka workload rejects a listed offset that is not a number, as its clients do. */
    CHECK_LISTED_OFFSETS,

    /**
     * The check for message storms does not take a message with {@code "in_reply_to": null} for a reply, just as the
     * rest of the bench does not. Without this rule, a storm of such messages is stopped later.
     */
    NULL_IS_NO_REPLY,

    // ---- searching and shrinking ----

    /**
     * The official run of a level may be stopped as soon as it can no longer meet its limit on messages, and no
     * randomized runs follow it then. A wasteful node would otherwise take minutes for a verdict that is already known.
     */
    STOP_AT_MESSAGE_LIMIT,

    /**
     * If the nodes must implement consensus, and their messages look like Raft's, the search checks Raft's rules even
     * without {@code --invariants raft}. A broken rule is then a warning. No run and no verdict depends on this rule.
     */
    CHECK_RAFT_UNASKED,

    /** A kind of randomized run can have a cap: the maximum number of its runs in one search. */
    CAP_RUNS,

    /**
     * If a test has no limits on messages or latency, its search spends little on repeating the official run. Such
     * repeats detect nothing that denser runs miss, except for an exceeded limit.
     */
    FEW_OFFICIAL_REPEATS,

    /** The kinds of run for a workload without state, such as echo, also have caps. */
    CAP_STATELESS_RUNS,

    /**
     * Large messages may use only a part of a search's budget. Once that part is used up, the search guarantees only
     * the first run of each kind.
     */
    COUNT_BYTES,

    /** A search includes runs that are larger than the official run, for example with more writes or clients. */
    LARGER_RUNS,

    /**
     * The search for a set under partitions has runs with only two writes, which leave the two sides with
     * different sets of the same size. For {@code broadcast}, they replace the tiny runs.
     */
    TWO_WRITES_RUNS,

    /**
     * A search replaces some of its runs by runs with {@code --aim}, which begins faults at critical moments, and not
     * at random times.
     */
    AIMED_FAULTS,

    /**
     * To show that a data race in a Go node is harmful, the bench stalls goroutines at the racing lines. With this rule
     * it also does so in the {@link #LARGER_RUNS}, because some races appear only with more clients.
     */
    PROVOKE_RACES_IN_LARGER_RUNS,

    /** A search for Java with its own threads includes runs with {@code --bulk-input}. */
    BULK_INPUT_RUNS,

    /**
     * A search for bugs in the consensus of {@code lin-kv} has runs with {@code --rounds}, which ask for progress in
     * the middle of chaos.
     */
    PROBE_ROUNDS,

    /** The runs of a soak test that have additional faults use {@code --allow-starvation}. */
    SOAKS_CHECK_RECOVERY,

    /** A failure may need a large run, so shrinking looks for the fewest writes and clients that still show it. */
    SHRINK_SIZES;

    /**
     * The rules for Java programs that run in-process with their own threads. The bench rewrites and tries such a
     * program again only if one of these rules differs from the last time.
     */
    public static final Set<Rule> OF_THREADED_JVM = Set.copyOf(EnumSet.range(START_SCRIPTS_IN_JVM, EXACT_FALLBACK));
}
