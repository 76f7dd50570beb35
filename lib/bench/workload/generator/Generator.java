package bench.workload.generator;

import module java.base;
import bench.history.Op;
import bench.workload.Settings;

/** Hands out operations to free processes. */
public interface Generator {

    /** How often to look for another operation. Some threads have only one kind, which may be left out. */
    int MAX_DRAWS = 100;

    /** Makes the generator of one run, which draws all its choices from {@code random}. */
    interface Factory {
        Generator create(RandomGenerator random);
    }

    /** The next operation for this thread's process, or null; the time is that since clients began to work. */
    Invocation next(int thread, long nowNanos);

    /** Called for each operation of its phase that begins or ends. */
    default void update(int thread, Op op) {}

    /** Whether no process will ever get another operation. */
    default boolean isDone() {
        return false;
    }

    /** Operations without end, each by a random one of the choices, all equally likely. */
    static Generator mix(RandomGenerator random, List<Supplier<Invocation>> choices) {
        return (_, _) -> choices.get(random.nextInt(choices.size())).get();
    }

    /** The same operations, but none of these kinds. */
    static Generator without(Set<String> kinds, Generator all) {
        return new Generator() {
            @Override
            public Invocation next(int thread, long nowNanos) {
                return Stream.generate(() -> Optional.ofNullable(all.next(thread, nowNanos)))
                        .limit(MAX_DRAWS)
                        .filter(next -> next.isEmpty() || !kinds.contains(next.get().f()))
                        .findFirst()
                        .flatMap(next -> next)
                        .orElse(null);
            }

            @Override
            public void update(int thread, Op op) {
                all.update(thread, op);
            }

            @Override
            public boolean isDone() {
                return all.isDone();
            }
        };
    }

    /** Deals operations out to the first threads. Each operation is made, and each thread gets at least one. */
    static Generator deal(int threads, List<Invocation> operations) {
        List<Queue<Invocation>> byThread = Stream.<Queue<Invocation>>generate(ArrayDeque::new).limit(threads).toList();
        for (int i = 0; !operations.isEmpty() && i < Math.max(threads, operations.size()); i++) {
            byThread.get(i % threads).add(operations.get(i % operations.size()));
        }
        return new Generator() {
            private int left = byThread.stream().mapToInt(Queue::size).sum();

            @Override
            public Invocation next(int thread, long nowNanos) {
                Invocation next = thread < threads ? byThread.get(thread).poll() : null;
                left -= next == null ? 0 : 1;
                return next;
            }

            @Override
            public boolean isDone() {
                return left == 0;
            }
        };
    }

    /** Deals the final reads of a larger run out to the first client of each node. */
    static Generator finalReads(Settings settings, List<Invocation> reads) {
        return deal(settings.nodesWithClients(), reads.stream().map(Invocation::asFinal).toList());
    }
}
