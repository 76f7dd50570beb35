package bench.net;

import module java.base;

/**
 * How a node ended although nobody killed it.
 *
 * @param nanos by when it had ended. Only virtual time tells the exact moment
 * @param cause what ended a script in the bench's JVM, such as an exception
 */
public record Exit(long nanos, int status, boolean hasSpoken, Optional<String> cause) {

    /** What a status says that a program did not choose: 128 and the number of a signal. */
    private static final Map<Integer, String> SIGNALS =
            Map.of(
                    134,
                    ", because it aborted",
                    137,
                    ", because something killed it, such as a lack of memory",
                    139,
                    ", a segmentation fault");

    /** Whether nothing but the node's log can say why it ended. */
    public boolean isUnexplained() {
        return status != 0 && !SIGNALS.containsKey(status) && cause.isEmpty();
    }

    /** Continues a sentence that begins with the node's name, and leaves out the cause. */
    public String how() {
        return status != 0 || cause.isPresent()
                ? "exited with status " + status + SIGNALS.getOrDefault(status, "")
                : "ended by itself %s answering init; a node reads stdin until it is killed"
                        .formatted(hasSpoken ? "after" : "without");
    }

    @Override
    public String toString() {
        return how() + cause.map(": "::concat).orElse("");
    }
}
