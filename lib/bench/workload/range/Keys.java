package bench.workload.range;

import module java.base;
import bench.check.KeyAccess;

/** Chooses the keys of a run with {@code --writes}. They come into use at an even pace, and none is ever retired. */
public final class Keys {

    private final RandomGenerator random;
    private final int count;
    private final int writes;
    /** For each key in use, the last value that was drawn for it. */
    private final List<Long> lastValues = new ArrayList<>();
    private long begunWrites;

    /** @param writes the number of writing operations by which all keys are in use */
    Keys(RandomGenerator random, int count, int writes) {
        this.random = random;
        this.count = count;
        this.writes = writes;
    }

    /** Called before each writing operation. */
    void advance() {
        begunWrites++;
    }

    /** A key, and a value from 1 that it never had. */
    KeyAccess write() {
        boolean isNew = lastValues.size() < Math.min(count, Math.ceilDiv(count * begunWrites, writes));
        if (isNew) {
            lastValues.add(0L);
        }
        int key = isNew ? lastValues.size() - 1 : (int) used();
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
