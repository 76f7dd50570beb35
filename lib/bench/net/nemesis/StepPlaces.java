package bench.net.nemesis;

import module java.base;
import bench.history.KillPoint;
import bench.net.EventLoop;

/**
 * Counts how often each node passes each place where it can be killed, such as "before send", within one instant of
 * virtual time.
 *
 * <p>The clock stands still while a node works, so a time alone does not say where a kill has landed. The time and the
 * count together identify the point: "at 1.5 s, before the second send" is enough to repeat the kill.
 */
final class StepPlaces {

    private final EventLoop loop;

    /** By node and place, the number of passes at {@link #instantNanos}. */
    private final Map<List<String>, Integer> passes = new HashMap<>();

    /** The time of the latest pass. */
    private long instantNanos;

    StepPlaces(EventLoop loop) {
        this.loop = loop;
    }

    /** Counts that a node passes a place now, and returns the kill point that names this pass. */
    KillPoint recordPass(String node, String place) {
        if (loop.now() != instantNanos) {
            instantNanos = loop.now();
            passes.clear();
        }
        int occurrence = passes.merge(List.of(node, place), 1, Integer::sum);
        return new KillPoint(node, place, occurrence);
    }

    /** Whether a node has passed this place in the instant of the latest {@link #recordPass}. */
    boolean hasPassed(String node, String place) {
        return passes.containsKey(List.of(node, place));
    }
}
