package bench.workload.generator;

import module java.base;

/**
 * Hands out a fixed list of operations, dealt round-robin to the first threads like cards.
 *
 * <p>Each operation is dealt at least once, and each of these threads gets at least one. So with three threads, a list
 * of one read gives each thread that read, and a list of four reads gives thread 0 the first and the last.
 */
final class DealtOperations implements Generator {

    /** For each thread, the operations that it has yet to invoke. */
    private final List<Queue<Invocation>> queues = new ArrayList<>();

    /** The number of operations in all queues. */
    private int remaining;

    DealtOperations(int threads, List<Invocation> operations) {
        for (int thread = 0; thread < threads; thread++) {
            queues.add(new ArrayDeque<>());
        }
        remaining = operations.isEmpty() ? 0 : Math.max(threads, operations.size());
        for (int i = 0; i < remaining; i++) {
            queues.get(i % threads).add(operations.get(i % operations.size()));
        }
    }

    @Override
    public Invocation next(int thread, long nowNanos) {
        if (thread >= queues.size() || queues.get(thread).isEmpty()) {
            return null;
        }
        remaining--;
        return queues.get(thread).remove();
    }

    @Override
    public boolean isDone() {
        return remaining == 0;
    }
}
