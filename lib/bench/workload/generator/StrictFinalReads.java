package bench.workload.generator;

import module java.base;
import bench.history.Op;

/**
 * Final reads of a set, and then one more by the client that has got the fewest elements, unless all got as many.
 * Maelstrom calls an element lost only if the read that begins last misses it. So it is luck if a node that lacks one
 * passes: of five nodes, in four runs out of five.
 */
public final class StrictFinalReads implements Generator {

    private final Generator reads;

    /** How many elements each thread has read. */
    private final Map<Integer, Integer> counts = new TreeMap<>();

    private Invocation read;
    private int open;
    private boolean hasAskedAgain;

    public StrictFinalReads(Generator reads) {
        this.reads = reads;
    }

    @Override
    public Invocation next(int thread, long nowNanos) {
        if (!reads.isDone()) {
            Invocation next = reads.next(thread, nowNanos);
            read = next != null ? next : read;
            return next;
        } else if (open > 0 || poorest().filter(poorest -> poorest == thread).isEmpty()) {
            return null;
        }
        hasAskedAgain = true;
        return read;
    }

    @Override
    public void update(int thread, Op op) {
        open += op.isInvoke() ? 1 : -1;
        if (op.isOk()) {
            counts.put(thread, new HashSet<>(op.elements()).size());
        }
    }

    @Override
    public boolean isDone() {
        return hasAskedAgain || reads.isDone() && open == 0 && poorest().isEmpty();
    }

    private Optional<Integer> poorest() {
        return Set.copyOf(counts.values()).size() < 2
                ? Optional.empty()
                : Optional.of(Collections.min(counts.keySet(), Comparator.comparing(counts::get)));
    }
}
