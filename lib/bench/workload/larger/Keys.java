package bench.workload.larger;

import module java.base;
import bench.check.KeyAccess;

/**
 * Chooses the keys and values for the operations of a larger run, which goes on until {@code --writes} writes are
 * acknowledged.
 *
 * <p>The keys are 0, 1, 2 and so on. They come into use at an even pace, and none is ever retired. For example, in a
 * run with 100 keys and 1,000 writes, every ninth write takes a new key. If the first write of a key fails, a later
 * write takes the key again, so that the run really reaches its number of keys.
 */
public final class Keys {

    /** The last tenth of a run's writes needs no new keys, which leaves room to repeat first writes that failed. */
    private static final int RESERVE_DIVISOR = 10;

    private final RandomGenerator random;
    private final int keyCount;

    /** The number of writing operations after which all keys are in use. */
    private final int writesUntilAllInUse;

    /** The last value that was chosen for each key in use. The key is the index. */
    private final List<Long> lastValues = new ArrayList<>();

    /** The keys that the next writes must take, because they are new or their first write has failed. */
    private final Queue<Integer> unwrittenKeys = new ArrayDeque<>();

    /** For each thread, the keys that its current operation is the first to write. */
    private final Map<Integer, List<Integer>> firstWritesByThread = new HashMap<>();

    /** The thread for which {@link #nextWrite} chooses keys at the moment. */
    private int writingThread;

    private long begunWrites;

    /** @param writes the number of writing operations in the run */
    Keys(RandomGenerator random, int keyCount, int writes) {
        this.random = random;
        this.keyCount = keyCount;
        this.writesUntilAllInUse = writes - writes / RESERVE_DIVISOR;
    }

    /** Begins a writing operation of this thread. The operation may then call {@link #nextWrite} several times. */
    void beginWrite(int thread) {
        begunWrites++;
        writingThread = thread;
        firstWritesByThread.put(thread, new ArrayList<>());
    }

    /** Notes that a thread's writing operation was not acknowledged. Its new keys must be written again. */
    void noteFailedWrite(int thread) {
        unwrittenKeys.addAll(firstWritesByThread.remove(thread));
    }

    /** Returns the key to write next, with a value that the key has never had. A key's values count up from 1. */
    KeyAccess nextWrite() {
        if (unwrittenKeys.isEmpty() && isNewKeyDue()) {
            int newKey = lastValues.size();
            unwrittenKeys.add(newKey);
            lastValues.add(0L);
        }
        if (unwrittenKeys.isEmpty()) {
            return writeTo((int) drawUsedKey());
        }
        int key = unwrittenKeys.remove();
        firstWritesByThread.get(writingThread).add(key);
        return writeTo(key);
    }

    /** Whether fewer keys are in use than an even pace would have reached by now. */
    private boolean isNewKeyDue() {
        long keysAtEvenPace = Math.ceilDiv(keyCount * begunWrites, writesUntilAllInUse);
        return lastValues.size() < Math.min(keyCount, keysAtEvenPace);
    }

    private KeyAccess writeTo(int key) {
        long value = lastValues.get(key) + 1;
        lastValues.set(key, value);
        return KeyAccess.write((long) key, value);
    }

    /**
     * Returns a random key in use, or 0 if there is none yet. It is mostly a recent one: operations then conflict, and
     * few writes cover up an old loss.
     */
    long drawUsedKey() {
        int keysInUse = Math.max(1, lastValues.size());
        int age = LogScale.draw(random, 1, keysInUse);
        return keysInUse - age;
    }

    /** Returns the number of keys that the run will have in the end. */
    int count() {
        return keyCount;
    }

    /** Returns the keys that are in use so far, in ascending order. */
    LongStream allUsed() {
        return LongStream.range(0, lastValues.size());
    }
}
