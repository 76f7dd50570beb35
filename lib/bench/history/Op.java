package bench.history;

import module java.base;
import bench.history.format.Keyword;

/**
 * One event of a history, in Jepsen's format. An operation begins with an {@code invoke} and ends with an {@code ok}
 * (it happened), a {@code fail} (it did not) or an {@code info} (the outcome is unknown).
 *
 * @param index   position in the history, from 0
 * @param time    nanoseconds since the test began
 * @param process the logical process, or {@link #NEMESIS}
 * @param f       the kind of operation: {@code "read"}, {@code "txn"}, …
 * @param value   null, a number (Long, BigInteger or Double), string, boolean, {@link Keyword}, List or Map
 *                ({@code bench.check} has types for what registers, transactions and logs put in there)
 * @param error   the reason for a {@code fail} or an {@code info}; null if there is none
 * @param flags   what Jepsen adds as {@code :name true}: {@code "final?"}, {@code "seek-to-beginning?"}; mostly none
 */
public record Op(int index, long time, Type type, int process, String f, Object value, OpError error,
                 List<String> flags) {

    /** The process of the nemesis, which injects faults. */
    public static final int NEMESIS = -1;

    /** The flag of a request that the bench repeats until it is served. */
    public static final String PROBE = "probe?";

    /** The flag of each repetition of a probe or of a final request. */
    public static final String RETRY = "retry?";

    /** All flags that an operation can have. */
    public static final List<String> FLAGS = List.of("final?", "seek-to-beginning?", PROBE, RETRY);

    public enum Type {
        INVOKE, OK, FAIL, INFO;

        private final String label = name().toLowerCase(Locale.ROOT);

        /** Its name in files. */
        public String label() {
            return label;
        }
    }

    /** Returns this completion as if its outcome were unknown. */
    public Op asUnknown() {
        return new Op(index, time, Type.INFO, process, f, value, error, flags);
    }

    public boolean isInvoke() {
        return type == Type.INVOKE;
    }

    public boolean isOk() {
        return type == Type.OK;
    }

    public boolean isFail() {
        return type == Type.FAIL;
    }

    public boolean isInfo() {
        return type == Type.INFO;
    }

    /** Whether the node has replied with this error code. */
    public boolean hasError(int code) {
        return error instanceof OpError.Reply reply && reply.code() == code;
    }

    public boolean isClient() {
        return process != NEMESIS;
    }

    /** The fault that this operation of the nemesis begins or ends, without its target; empty if it is unknown. */
    public Optional<Event.Fault> fault() {
        return isClient() || !f.matches("(start|stop)-.*") ? Optional.empty()
                : Event.Fault.named(f.substring(f.indexOf('-') + 1), f.startsWith("start-"), FaultTarget.ALL);
    }

    /** The elements that a read of a set returned. A node may answer null if there are none. */
    public List<?> elements() {
        return value instanceof List<?> elements ? elements : List.of();
    }

    /** Whether this belongs to the final phase, after recovery. */
    public boolean isFinal() {
        return flags.contains("final?");
    }

    /** Whether this is a try of a probe, which the bench repeats until it is served. */
    public boolean isProbe() {
        return flags.contains(PROBE);
    }

    /** Whether this is a try of a probe or of a final request, but not its first. */
    public boolean isRetry() {
        return flags.contains(RETRY);
    }

    /** Whether this is an {@code assign} after which polls read each log from its beginning. */
    public boolean seeksToBeginning() {
        return flags.contains("seek-to-beginning?");
    }
}
