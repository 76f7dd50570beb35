package bench.workload.larger;

import module java.base;
import bench.workload.Settings;
import bench.workload.generator.Generator;
import bench.workload.generator.Invocation;

/**
 * The operations on a set or a counter in a larger run, which goes on until {@code --writes} writes are acknowledged. A
 * write adds a number, and a read returns the whole set or the sum.
 *
 * @param add     the name of the operation that adds a number, such as {@code broadcast}
 * @param numbers supplies the number for each write
 */
public record NumberOperations(Settings settings, String add, LongSupplier numbers) implements Operations {

    @Override
    public Invocation write() {
        return new Invocation(add, numbers.getAsLong());
    }

    @Override
    public Invocation read(int thread) {
        return new Invocation("read", null);
    }

    @Override
    public Optional<Generator> finalReads() {
        return Optional.of(Generator.finalReads(settings, List.of(Invocation.FINAL_READ)));
    }
}
