package bench.workload.larger;

import module java.base;
import bench.check.KeyAccess;
import bench.check.elle.Mop;
import bench.history.format.Keyword;
import bench.workload.Settings;
import bench.workload.generator.Generator;
import bench.workload.generator.Invocation;

/**
 * Transactions, of which half have the largest length. Each has its own share of writes.
 *
 * @param ofLists whether they append to lists, in place of writing to registers
 */
public record TxnOperations(Settings settings, Keys keys, RandomGenerator random, boolean ofLists)
        implements Operations {

    @Override
    public Invocation write() {
        int length = length();
        int certainWrite = random.nextInt(length);
        double readShare = random.nextDouble();
        List<List<Object>> steps = new ArrayList<>();
        for (int i = 0; i < length; i++) {
            steps.add(i != certainWrite && random.nextDouble() < readShare ? readStep(keys.used()) : writeStep());
        }
        return new Invocation("txn", steps);
    }

    @Override
    public Invocation read(int thread) {
        return readOf(Stream.generate(keys::used).limit(length()).toList());
    }

    private int length() {
        return random.nextBoolean() ? settings.maxTxnLength() : LogScale.draw(random, 1, settings.maxTxnLength());
    }

    private List<Object> writeStep() {
        KeyAccess write = keys.write();
        return new Mop(Keyword.of(ofLists ? "append" : "w"), write.key(), write.value()).toList();
    }

    private static List<Object> readStep(long key) {
        return new Mop(Keyword.of("r"), key, null).toList();
    }

    private static Invocation readOf(List<Long> some) {
        return new Invocation("txn", some.stream().map(TxnOperations::readStep).toList());
    }

    /** Registers have an audit instead. */
    @Override
    public Optional<Generator> finalReads() {
        return !ofLists
                ? Optional.empty()
                : Optional.of(
                        Generator.finalReads(
                                settings,
                                keys.allUsed()
                                        .boxed()
                                        .gather(Gatherers.windowFixed(settings.maxTxnLength()))
                                        .map(TxnOperations::readOf)
                                        .toList()));
    }
}
