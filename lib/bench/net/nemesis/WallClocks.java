package bench.net.nemesis;

import module java.base;

/**
 * How far each node's wall clock is behind the right time. A wall clock belongs to the node's machine, so it stays
 * behind when the node is killed and started again.
 */
public final class WallClocks {

    private final Map<String, Long> lags = new HashMap<>();

    public long lagNanos(String node) {
        return lags.getOrDefault(node, 0L);
    }

    public void setLag(String node, long nanos) {
        lags.put(node, nanos);
    }
}
