package bench.workload.larger;

import module java.base;
import bench.check.KeyAccess;

/** Chooses the keys of a larger run. They come into use at an even pace, and none is ever retired. */
public final class Keys {

    private final RandomGenerator random;
    private final int count;
    private final int writes;

    /** For each key in use, the last value that was drawn for it. */
    private final List<Long> lastValues = new ArrayList<>();

    /** The keys that the next writes must take, because they are new or their first write has failed. */
    private final Queue<Integer> unwritten = new ArrayDeque<>();

    /** For each thread, the keys that its current operation is the first to write. */
    private final Map<Integer, List<Integer>> firstWrites = new HashMap<>();

    private int writingThread;
    private long begunWrites;

    /** @param writes the number of writing operations. All keys are in use before the last tenth of them */
    Keys(RandomGenerator random, int count, int writes) {
        this.random = random;
        this.count = count;
        this.writes = writes - writes / 10;
    }

    /** Called before each writing operation. */
    void beginWrite(int thread) {
        begunWrites++;
        writingThread = thread;
        firstWrites.put(thread, new ArrayList<>());
    }

    void noteFailedWrite(int thread) {
        unwritten.addAll(firstWrites.remove(thread));
    }

    /** A key, and a value from 1 that it never had. */
    KeyAccess write() {
        if (unwritten.isEmpty() && lastValues.size() < Math.min(count, Math.ceilDiv(count * begunWrites, writes))) {
            unwritten.add(lastValues.size());
            lastValues.add(0L);
        }
        if (unwritten.isEmpty()) {
            return writeTo((int) used());
        }
        firstWrites.get(writingThread).add(unwritten.element());
        return writeTo(unwritten.remove());
    }

    private KeyAccess writeTo(int key) {
        lastValues.set(key, lastValues.get(key) + 1);
        return new KeyAccess((long) key, lastValues.get(key), true);
    }

    /** A key in use, mostly a recent one: operations then conflict, and few writes cover up an old loss. */
    long used() {
        int newest = Math.max(0, lastValues.size() - 1);
        return newest + 1 - LogScale.draw(random, 1, newest + 1);
    }

    int count() {
        return count;
    }

    LongStream allUsed() {
        return LongStream.range(0, lastValues.size());
    }
}
