package bench.report.explain.trace;

import module java.base;
import com.fasterxml.jackson.annotation.JsonIgnore;

/**
 * Who takes part in one step of a trace, and what becomes of the step's message. The terminal prints this as text, and
 * the HTML report draws it as an arrow in a sequence diagram.
 *
 * @param from       the sender; for a step without a message, the nodes at which the step happens
 * @param to         the receivers; empty for a step without a message
 * @param sentBefore the number, from 1, of the step before which the message was sent. The arrow begins above that
 *                   step and slopes down. 0 for a horizontal arrow
 * @param isFault    whether the step is a fault, a crash or an exception
 * @param mishap     what went wrong with the message, so that code need not parse the remarks. It is not stored
 */
public record Flow(
        List<String> from,
        List<String> to,
        Fate fate,
        int sentBefore,
        boolean isFault,
        List<Remark> remarks,
        @JsonIgnore Optional<Mishap> mishap) {

    /**
     * The most nodes that are listed by name. A longer list is only counted. In a cluster of five, three names show
     * which peer a node left out.
     */
    private static final int MAX_NAMED_NODES = 3;

    /** The most nodes that are listed by name if the list is the whole cluster, where names add little. */
    private static final int MAX_NAMED_IN_WHOLE_CLUSTER = 2;

    /** Fills in the component that is null in a flow that was read from a file. */
    public Flow {
        mishap = Objects.requireNonNullElse(mishap, Optional.empty());
    }

    /** Something that happens to a message, and that a node must be prepared for. */
    public enum Mishap {
        /** A partition has dropped the message. */
        DROPPED,
        /** A write to a store has replaced a value that its sender had not seen. */
        OVERWRITE,
        /** A store has refused a compare-and-set, and the node has sent no other for the same request. */
        ABANDONED_CAS
    }

    /** What became of the message of a step. */
    public enum Fate {
        NO_MESSAGE,
        DELIVERED,
        /** The message arrived, but was held back, or was overtaken by a later message. */
        LATE,
        /** The step shows the second arrival of the message. */
        DUPLICATED,
        LOST,
        /** The message had not arrived when the trace ends. */
        IN_FLIGHT
    }

    /**
     * A short note on a step, such as {@code dropped by the partition}.
     *
     * @param isFault whether the note reports something that would not happen in an undisturbed run
     */
    public record Remark(String text, boolean isFault) {}

    /**
     * Returns the sender and the receivers as text, such as {@code n0 → n1,n2} or {@code bench → 5 nodes}.
     *
     * @param nodeCount the size of the cluster
     */
    public String describeParties(int nodeCount) {
        String senders = describe(from, nodeCount);
        return to.isEmpty() ? senders : senders + " → " + describe(to, nodeCount);
    }

    private static String describe(List<String> names, int nodeCount) {
        int maxNamed = names.size() == nodeCount ? MAX_NAMED_IN_WHOLE_CLUSTER : MAX_NAMED_NODES;
        return names.size() > maxNamed ? names.size() + " nodes" : String.join(",", names);
    }

    /** Compares only what is stored, so that a flow equals its copy from a file. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Flow flow && storedComponents().equals(flow.storedComponents());
    }

    @Override
    public int hashCode() {
        return storedComponents().hashCode();
    }

    private List<Object> storedComponents() {
        return Arrays.asList(from, to, fate, sentBefore, isFault, remarks);
    }

    /** Returns all remarks in one line, or an empty string if there are none. */
    public String describeOutcome() {
        return remarks.stream().map(Remark::text).collect(Collectors.joining("; "));
    }
}
