package bench.net;

import module java.base;

/**
 * How a node ended although the bench did not kill it.
 *
 * @param nanos     a time by which the node had ended. It is the exact moment only in virtual time
 * @param status    the exit status
 * @param hasPrinted whether the node had printed on stdout, which is taken to mean that it had answered {@code init}
 * @param cause     what ended an in-process node, such as an exception; empty if that is not known
 */
public record Exit(long nanos, int status, boolean hasPrinted, Optional<String> cause) {

    // A process that is ended by a signal has the status 128 plus the number of the signal.
    private static final int SIGABRT_STATUS = 128 + 6;
    private static final int SIGKILL_STATUS = 128 + 9;
    private static final int SIGSEGV_STATUS = 128 + 11;

    /** By status, the words that follow "exited with status N". */
    private static final Map<Integer, String> SIGNAL_EXPLANATIONS =
            Map.ofEntries(
                    Map.entry(SIGABRT_STATUS, ", because it aborted"),
                    Map.entry(SIGKILL_STATUS, ", because something killed it, such as a lack of memory"),
                    Map.entry(SIGSEGV_STATUS, ", a segmentation fault"));

    /** Whether the node failed, and nothing but its log can say why. */
    public boolean isUnexplained() {
        return status != 0 && !SIGNAL_EXPLANATIONS.containsKey(status) && cause.isEmpty();
    }

    /** Returns the words that follow the node's name, such as "exited with status 1". They leave out the cause. */
    public String describeWithoutCause() {
        boolean hasFailed = status != 0 || cause.isPresent();
        if (hasFailed) {
            return "exited with status " + status + SIGNAL_EXPLANATIONS.getOrDefault(status, "");
        }
        String when = hasPrinted ? "after" : "without";
        return "ended by itself %s answering init; a node reads stdin until it is killed".formatted(when);
    }

    @Override
    public String toString() {
        return cause.isPresent() ? describeWithoutCause() + ": " + cause.get() : describeWithoutCause();
    }
}
