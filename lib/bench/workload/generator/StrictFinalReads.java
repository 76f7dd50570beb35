package bench.workload.generator;

import module java.base;
import bench.history.Op;

/**
 * Generates the final reads of a set, and then one more read by the client that has got the fewest elements.
 *
 * <p>Maelstrom calls an element lost only if the read that begins last misses it. So if one of five nodes lacks an
 * element, four runs out of five pass by chance. The extra read makes that node the last one. There is no extra read
 * if all clients have got the same number of elements.
 */
public final class StrictFinalReads implements Generator {

    private final Generator usualReads;

    /** By thread, how many different elements its read has returned. */
    private final Map<Integer, Integer> elementCounts = new TreeMap<>();

    /** The latest of the usual reads, which the extra read repeats. */
    private Invocation lastRead;

    private int readsInFlight;
    private boolean hasMadeExtraRead;

    public StrictFinalReads(Generator usualReads) {
        this.usualReads = usualReads;
    }

    @Override
    public Invocation next(int thread, long nowNanos) {
        if (!usualReads.isDone()) {
            Invocation read = usualReads.next(thread, nowNanos);
            if (read != null) {
                lastRead = read;
            }
            return read;
        }

        boolean isExtraReadDue = readsInFlight <= 0 && countsDiffer() && thread == threadWithFewestElements();
        if (!isExtraReadDue) {
            return null;
        }
        hasMadeExtraRead = true;
        return lastRead;
    }

    @Override
    public void update(int thread, Op op) {
        readsInFlight += op.isInvoke() ? 1 : -1;
        if (op.isOk()) {
            elementCounts.put(thread, new HashSet<>(op.elements()).size());
        }
    }

    @Override
    public boolean isDone() {
        if (hasMadeExtraRead) {
            return true;
        }
        boolean haveUsualReadsEnded = usualReads.isDone() && readsInFlight == 0;
        return haveUsualReadsEnded && !countsDiffer();
    }

    private boolean countsDiffer() {
        return Set.copyOf(elementCounts.values()).size() > 1;
    }

    /** Returns the thread that has read the fewest elements. In a tie, returns the lowest thread number. */
    private int threadWithFewestElements() {
        return Collections.min(elementCounts.keySet(), Comparator.comparing(elementCounts::get));
    }
}
