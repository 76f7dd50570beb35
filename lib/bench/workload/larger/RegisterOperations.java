package bench.workload.larger;

import module java.base;
import bench.check.KeyAccess;
import bench.check.linear.RegisterCall;
import bench.history.Op;
import bench.workload.Settings;
import bench.workload.generator.Generator;
import bench.workload.generator.Invocation;

/**
 * The operations of the workload {@code lin-kv} in a larger run, which goes on until {@code --writes} writes are
 * acknowledged. They are reads, writes and compare-and-sets of registers. No value is written twice to a key, so a
 * stale read or a lost write shows.
 */
public final class RegisterOperations implements Operations {

    /** Each write with an unknown outcome multiplies the checker's work, so a key is replaced after this many. */
    private static final int MAX_UNKNOWN_OUTCOMES = 4;

    /** The share of writes that are a compare-and-set. Such a write can fail, and then does not advance the run. */
    private static final double CAS_PROBABILITY = 0.25;

    private final Settings settings;
    private final Keys keys;
    private final RandomGenerator random;

    /** The keys that any operation has tried to write. */
    private final SortedSet<Long> writtenKeys = new TreeSet<>();

    private final Map<Object, Integer> unknownOutcomesByKey = new HashMap<>();
    private final Map<Object, Object> lastAcknowledgedValueByKey = new HashMap<>();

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

        boolean isCas = lastAcknowledgedValueByKey.containsKey(key) && random.nextDouble() < CAS_PROBABILITY;
        if (isCas) {
            Object from = lastAcknowledgedValueByKey.get(key);
            return new Invocation("cas", List.of(key, List.of(from, write.value())));
        }
        return new Invocation("write", List.of(key, write.value()));
    }

    @Override
    public Invocation read(int thread) {
        return readOf(keyOrReplacement(keys.drawUsedKey()));
    }

    /**
     * Returns this key, or its replacement if it has had too many unknown outcomes. In a run with 10 keys, key 3 is
     * replaced by 13, then by 23, and so on.
     */
    private long keyOrReplacement(long original) {
        long key = original;
        while (unknownOutcomesByKey.getOrDefault(key, 0) >= MAX_UNKNOWN_OUTCOMES) {
            key += keys.count();
        }
        return key;
    }

    private static Invocation readOf(long key) {
        return new Invocation("read", Arrays.asList(key, null)); // the reply fills in the value
    }

    @Override
    public void update(int thread, Op completion) {
        RegisterCall call = RegisterCall.of(completion);
        if (completion.isInfo()) {
            unknownOutcomesByKey.merge(call.key(), 1, Integer::sum);
        } else if (completion.isOk() && !call.isRead()) {
            Object writtenValue = call.left();
            lastAcknowledgedValueByKey.put(call.key(), writtenValue);
        }
    }

    @Override
    public Optional<Generator> finalReads() {
        List<Invocation> reads = writtenKeys.stream().map(RegisterOperations::readOf).toList();
        return Optional.of(Generator.finalReads(settings, reads));
    }
}
