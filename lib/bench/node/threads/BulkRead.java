package bench.node.threads;

import module java.base;

/**
 * A read of a node's stdin that has returned several messages. The journal stores it as a line of the node's log, such
 * as {@code [stdin] one read returns 2 lines: broadcast, gossip from n2}. Only this class knows that format.
 *
 * @param lines   how many lines the read has returned, and what they are
 * @param isSplit whether the read has returned only a part of its last line
 */
public record BulkRead(String lines, boolean isSplit) {
    private static final String TAG = "[stdin] ";
    private static final String OPENING = "one read returns ";
    private static final String SPLIT_ENDING = ", but only half of the last";

    /** @param names a short name for each message of the read */
    static BulkRead of(List<String> names, boolean isSplit) {
        return new BulkRead(names.size() + " lines: " + String.join(", ", names), isSplit);
    }

    /** Reads what {@link #toLogLine} has written. Returns empty for any other line. */
    public static Optional<BulkRead> fromLogLine(String line) {
        if (!line.startsWith(TAG + OPENING)) {
            return Optional.empty();
        }
        boolean isSplit = line.endsWith(SPLIT_ENDING);
        int end = isSplit ? line.length() - SPLIT_ENDING.length() : line.length();
        return Optional.of(new BulkRead(line.substring((TAG + OPENING).length(), end), isSplit));
    }

    String toLogLine() {
        return TAG + describe();
    }

    public String describe() {
        return OPENING + lines + (isSplit ? SPLIT_ENDING : "");
    }
}
