package bench.workload.larger;

import module java.base;
import bench.check.KeyAccess;
import bench.check.elle.Mop;
import bench.history.format.Keyword;
import bench.workload.Settings;
import bench.workload.generator.Generator;
import bench.workload.generator.Invocation;

/**
 * The transactions of a larger run, which goes on until {@code --writes} writes are acknowledged. Each transaction is a
 * list of micro-operations such as {@code [:r 1 nil]} or {@code [:w 1 7]}.
 *
 * @param usesLists true if transactions append to lists, and false if they write to registers
 */
public record TxnOperations(Settings settings, Keys keys, RandomGenerator random, boolean usesLists)
        implements Operations {

    /** Returns a transaction with at least one write. Each draws its own share of reads, from none to nearly all. */
    @Override
    public Invocation write() {
        int length = drawLength();
        int guaranteedWriteIndex = random.nextInt(length);
        double readProbability = random.nextDouble();

        List<List<Object>> microOperations = new ArrayList<>();
        for (int i = 0; i < length; i++) {
            boolean isRead = i != guaranteedWriteIndex && random.nextDouble() < readProbability;
            microOperations.add(isRead ? microRead(keys.drawUsedKey()) : microWrite(keys.nextWrite()));
        }
        return new Invocation("txn", microOperations);
    }

    @Override
    public Invocation read(int thread) {
        int length = drawLength();
        return readOnlyTransaction(Stream.generate(keys::drawUsedKey).limit(length).toList());
    }

    /** Returns the largest length for half of the transactions, and a length on a logarithmic scale for the others. */
    private int drawLength() {
        boolean isLongest = random.nextBoolean();
        return isLongest ? settings.maxTxnLength() : LogScale.draw(random, 1, settings.maxTxnLength());
    }

    private List<Object> microWrite(KeyAccess write) {
        return new Mop(Keyword.of(usesLists ? "append" : "w"), write.key(), write.value()).toList();
    }

    private static List<Object> microRead(long key) {
        return new Mop(Keyword.of("r"), key, null).toList(); // the reply fills in the value
    }

    private static Invocation readOnlyTransaction(List<Long> readKeys) {
        return new Invocation("txn", readKeys.stream().map(TxnOperations::microRead).toList());
    }

    /** Reads all lists, in transactions of the largest length. Registers are read by the bench's audit instead. */
    @Override
    public Optional<Generator> finalReads() {
        if (!usesLists) {
            return Optional.empty();
        }
        Stream<List<Long>> batches = keys.allUsed().boxed().gather(Gatherers.windowFixed(settings.maxTxnLength()));
        List<Invocation> reads = batches.map(TxnOperations::readOnlyTransaction).toList();
        return Optional.of(Generator.finalReads(settings, reads));
    }
}
