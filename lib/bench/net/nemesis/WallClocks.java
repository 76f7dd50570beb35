package bench.net.nemesis;

import module java.base;

/**
 * How far each node's wall clock is behind the right time, as after the fault {@code clock-back}. A wall clock belongs
 * to the node's machine, so it stays behind when the node is killed and started again.
 */
public final class WallClocks {

    private final Map<String, Long> lagNanosByNode = new HashMap<>();

    /** Returns how far this node's wall clock is behind, or 0 if it is right. */
    public long lagNanos(String node) {
        return lagNanosByNode.getOrDefault(node, 0L);
    }

    public void setLag(String node, long nanos) {
        lagNanosByNode.put(node, nanos);
    }
}
