package bench.report.explain.trace;

import module java.base;

/**
 * Who takes part in a step, and what becomes of its message. The terminal and the report both render this.
 *
 * @param from       the sender; for a step without a message, the nodes at which it happens
 * @param to         the receivers; empty without a message
 * @param sentBefore the number of the step above which the arrow of its message begins; 0 for a level arrow
 * @param isFault    whether the step is a fault, a crash or an exception
 */
public record Flow(
        List<String> from, List<String> to, Fate fate, int sentBefore, boolean isFault, List<Remark> remarks) {

    /** In a cluster of five, this shows which peer a node has left out. */
    private static final int MAX_NAMED_NODES = 3;

    public enum Fate {
        NO_MESSAGE,
        DELIVERED,
        LATE,
        DUPLICATED,
        LOST,
        IN_FLIGHT
    }

    /** @param isFault whether it tells of something that would not happen in an undisturbed run */
    public record Remark(String text, boolean isFault) {}

    /** Such as {@code n0 → n1,n2} or {@code bench → 5 nodes}. */
    public String describeParties(int nodeCount) {
        return describe(from, nodeCount) + (to.isEmpty() ? "" : " → " + describe(to, nodeCount));
    }

    private static String describe(List<String> names, int nodeCount) {
        return names.size() > (names.size() == nodeCount ? 2 : MAX_NAMED_NODES)
                ? names.size() + " nodes"
                : String.join(",", names);
    }

    public String describeOutcome() {
        return remarks.stream().map(Remark::text).collect(Collectors.joining("; "));
    }
}
