package bench.workload.larger;

import module java.base;
import bench.check.KeyAccess;
import bench.history.Op;
import bench.workload.Settings;
import bench.workload.generator.Generator;
import bench.workload.generator.Invocation;
import bench.workload.generator.KnownRegisters;

/**
 * The operations of the workload {@code lin-kv} in a larger run, which goes on until {@code --writes} writes are
 * acknowledged. They are reads, writes and compare-and-sets of registers. No value is written twice to a key, so a
 * stale read or a lost write shows.
 */
public final class RegisterOperations implements Operations {

    /** The share of writes that are a compare-and-set. Such a write can fail, and then does not advance the run. */
    private static final double CAS_PROBABILITY = 0.25;

    private final Settings settings;
    private final Keys keys;
    private final RandomGenerator random;

    /** The keys that any operation has tried to write. */
    private final SortedSet<Long> writtenKeys = new TreeSet<>();

    private final KnownRegisters registers = new KnownRegisters();

    public RegisterOperations(Settings settings, Keys keys, RandomGenerator random) {
        this.settings = settings;
        this.keys = keys;
        this.random = random;
    }

    @Override
    public Invocation write() {
        KeyAccess write = keys.nextWrite();
        long key = keyOrReplacement((Long) write.key());
        writtenKeys.add(key);

        return registers.writeOrCas(key, write.value(), () -> random.nextDouble() < CAS_PROBABILITY);
    }

    @Override
    public Invocation read(int thread) {
        return KnownRegisters.read(keyOrReplacement(keys.drawUsedKey()));
    }

    /**
     * Returns this key, or its replacement if it has had too many unknown outcomes. In a run with 10 keys, key 3 is
     * replaced by 13, then by 23, and so on.
     */
    private long keyOrReplacement(long original) {
        long key = original;
        while (registers.isTooUncertain(key)) {
            key += keys.count();
        }
        return key;
    }

    @Override
    public void update(int thread, Op completion) {
        registers.update(completion);
    }

    @Override
    public Optional<Generator> finalReads() {
        List<Invocation> reads = writtenKeys.stream().map(KnownRegisters::read).toList();
        return Optional.of(Generator.finalReads(settings, reads));
    }
}
