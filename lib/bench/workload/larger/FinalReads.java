package bench.workload.larger;

import module java.base;
import bench.workload.Generator;
import bench.workload.Invocation;
import bench.workload.Settings;

/** Deals final reads out to the first client of each node. Each read is made, and each node gets at least one. */
final class FinalReads implements Generator {

    private final List<Queue<Invocation>> byThread = new ArrayList<>();

    FinalReads(Settings settings, List<Invocation> reads) {
        int threads = settings.nodesWithClients();
        IntStream.range(0, threads).forEach(_ -> byThread.add(new ArrayDeque<>()));
        for (int i = 0; !reads.isEmpty() && i < Math.max(threads, reads.size()); i++) {
            byThread.get(i % threads).add(reads.get(i % reads.size()).asFinal());
        }
    }

    @Override
    public Invocation next(int thread, long nowNanos) {
        return thread < byThread.size() ? byThread.get(thread).poll() : null;
    }

    @Override
    public boolean isDone() {
        return byThread.stream().allMatch(Queue::isEmpty);
    }
}
