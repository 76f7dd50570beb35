package bench.finding;

import module java.base;
import bench.base.Lazy;
import bench.base.io.Paragraph;

/**
 * What a node did that ended a run or made it deaf. Decisions compare its type and values; only {@link #toString}
 * makes a sentence, from {@code node_errors.txt}.
 */
public record NodeError(Type type, List<Object> values) {

    private static final Supplier<Map<String, String>> FORMATS =
            new Lazy<>(() ->
                    Paragraph.read("bench/finding/node_errors.txt").stream()
                            .flatMap(entry -> entry.headings().stream())
                            .map(line -> line.split(": ", 2))
                            .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1])));

    public enum Type {
        // A line that makes the node deaf.
        EMPTY_LINE,
        LONG_LINE,
        UNFINISHED_JSON,
        NOT_JSON,
        BYTE_ORDER_MARK,
        LOG_ON_STDOUT,
        SINGLE_QUOTES,
        MIXED_LINES,
        BAD_CHARACTER,
        NOT_A_MESSAGE,
        UNKNOWN_FIELD,
        BAD_ID,
        BAD_SRC,
        BAD_DEST,
        BAD_BODY,
        UNKNOWN_SRC,
        UNKNOWN_DEST,
        CLIENT_HAD_REPLY,
        CLIENT_GAVE_UP,
        CLIENT_LEFT,
        PRINTED_BEFORE_SERVE,
        KEPT_STDOUT,
        UPSTREAM_UNKNOWN_DEST,
        UPSTREAM_NOT_A_MESSAGE,

        // Starting, and answering init and the setup.
        NOT_STARTED,
        NO_INTERPRETER,
        EXITED,
        WRONG_TYPE,
        EXTRA_FIELDS,
        ERROR_REPLY,
        NOT_SUPPORTED,
        DEAF_BEFORE_ANSWER,
        UNUSABLE_ANSWER,
        UNFINISHED_ANSWER,
        THREW_BEFORE_ANSWER,
        NO_ANSWER,
        NO_ANSWER_AFTER_REQUEST,

        // Work without end.
        DEADLOCK,
        ENDLESS_WAIT,
        LONG_TURN,
        SLOW_SCRIPT,
        MANY_ITERATIONS,
        BUSY_SECOND,
        MESSAGE_RATE,
        CONGESTION,
        STORM,
        TIMER_LEAK,
        MESSAGE_GROWTH,
        TOO_MUCH_KEPT,
        UNREAD_MESSAGES,
        MANY_IN_FLIGHT,
        MUCH_IN_FLIGHT,

        // Limits of the simulator.
        LEFT_VIRTUAL_TIME,
        DIFFERS_AS_PROCESS;

        public NodeError with(Object... values) {
            return new NodeError(this, List.of(values));
        }
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, FORMATS.get().get(Finding.nameOf(type)), values.toArray());
    }
}
