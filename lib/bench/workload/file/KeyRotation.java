package bench.workload.file;

import module java.base;

/**
 * Chooses the key for each session of one run. Most sessions share the newest key, so that their requests conflict.
 * That key is replaced before its history gets hard to check. Some sessions return to an earlier key, which shows what
 * an eviction, a snapshot or a restore has lost.
 */
final class KeyRotation {

    /** Each request with an unknown outcome stays open to the end, and may double the orders to try on its key. */
    private static final int MAX_UNKNOWN_OUTCOMES = 4;

    /** One of this many sessions returns to an earlier key. */
    private static final int SESSIONS_PER_RETURN = 8;

    /** How many sessions each key gets at the end of a run. One alone would often only overwrite it. */
    private static final int LAST_VISITS = 2;

    private final int callsPerKey;
    private final RandomGenerator random;

    /** By key, the number of calls with an unknown outcome. */
    private final Map<Long, Integer> unknownOutcomes = new HashMap<>();

    private long newestKey;
    private int callsOnNewestKey;

    /** Counts the unknown outcomes on any key, because a timeout comes long after its key was replaced. */
    private int unknownOutcomesSinceNewestKey;

    /** @param callsPerKey how many calls the newest key gets. Models such as a queue can only be checked with few */
    KeyRotation(int callsPerKey, RandomGenerator random) {
        this.callsPerKey = callsPerKey;
        this.random = random;
    }

    /** Returns the key for a new session. */
    long nextKey() {
        if (callsOnNewestKey >= callsPerKey || unknownOutcomesSinceNewestKey >= MAX_UNKNOWN_OUTCOMES) {
            newestKey++;
            callsOnNewestKey = 0;
            unknownOutcomesSinceNewestKey = 0;
        }
        boolean returns = newestKey > 0 && random.nextInt(SESSIONS_PER_RETURN) == 0;
        long earlierKey = returns ? random.nextLong(newestKey) : newestKey;
        return canTakeMore(earlierKey) ? earlierKey : newestKey;
    }

    /** Returns the keys for the sessions at the end of a run. */
    Queue<Long> keysToRevisit() {
        List<Long> keys = LongStream.rangeClosed(0, newestKey).filter(this::canTakeMore).boxed().toList();
        Queue<Long> visits = new ArrayDeque<>();
        Collections.nCopies(LAST_VISITS, keys).forEach(visits::addAll);
        return visits;
    }

    private boolean canTakeMore(long key) {
        return unknownOutcomes.getOrDefault(key, 0) <= MAX_UNKNOWN_OUTCOMES;
    }

    void noteCall(long key) {
        if (key == newestKey) {
            callsOnNewestKey++;
        }
    }

    void noteUnknownOutcome(long key) {
        unknownOutcomes.merge(key, 1, Integer::sum);
        unknownOutcomesSinceNewestKey++;
    }
}
