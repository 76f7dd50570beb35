package bench.report.cost;

import module java.base;

/**
 * Keeps a vector clock for each node, which says which values of a set workload the node can have heard of.
 *
 * <p>A clock has a slot for each node to which clients give values. For example, if n1's slot in the clock of n2 is 3,
 * then a chain of messages leads to n2 from the moment when n1 got its third value. So n2 may know the first three
 * values of n1, but cannot know the fourth.
 */
final class VectorClocks {

    /**
     * The moment at which a client gave a value to a node.
     *
     * @param slot  that node's slot in all clocks
     * @param count 1 for the node's first value, 2 for its second, and so on
     */
    record Stamp(int slot, int count) {

        /** Whether a chain of messages leads from this moment to a node that has this clock. */
        boolean hasReached(int[] clock) {
            return slot < clock.length && clock[slot] >= count;
        }
    }

    /** Messages in flight share these arrays, so an array is never changed once it is stored. */
    private final Map<String, int[]> clocksByNode = new HashMap<>();

    private final Map<String, Integer> slotsByNode = new HashMap<>();

    /** Returns a node's present clock, which the caller must not change. Slots beyond its length count as 0. */
    int[] clockOf(String node) {
        return clocksByNode.getOrDefault(node, new int[0]);
    }

    /** Advances a node's own slot, because a client has given it a value. Returns the stamp of that value. */
    Stamp advance(String node) {
        slotsByNode.putIfAbsent(node, slotsByNode.size());
        int slot = slotsByNode.get(node);

        int[] clock = copyClockOf(node);
        clock[slot]++;
        clocksByNode.put(node, clock);
        return new Stamp(slot, clock[slot]);
    }

    /** Merges into a receiver's clock the clock that the sender had when it sent a message. */
    void merge(String receiver, int[] senderClock) {
        int[] merged = copyClockOf(receiver);
        for (int slot = 0; slot < senderClock.length; slot++) {
            merged[slot] = Math.max(merged[slot], senderClock[slot]);
        }
        clocksByNode.put(receiver, merged);
    }

    private int[] copyClockOf(String node) {
        return Arrays.copyOf(clockOf(node), slotsByNode.size());
    }
}
