package bench.finding;

import module java.base;
import bench.base.Lazy;
import bench.base.io.Paragraph;

/**
 * Something that a node did wrong, and that has ended the run or made the node deaf. A node is deaf once it has printed
 * a line after which Maelstrom no longer reads its output.
 *
 * <p>Code that makes decisions compares the type and the values. Sentences come only from the type's format string in
 * {@code node_errors.txt}.
 *
 * @param values the arguments for that format string
 */
public record NodeError(Type type, List<Object> values) {

    /** Maps the name of each type, such as {@code empty-line}, to its format string. */
    private static final Supplier<Map<String, String>> FORMATS = new Lazy<>(NodeError::readFormats);

    private static final String END_OF_FIRST_CLAUSE = "|";

    public enum Type {
        // ---- the node printed a line on stdout that makes it deaf ----

        EMPTY_LINE,
        LONG_LINE,
        UNFINISHED_JSON,
        NOT_JSON,
        BYTE_ORDER_MARK,
        /** The line is a diagnostic, which belongs on stderr. */
        LOG_ON_STDOUT,
        SINGLE_QUOTES,
        /** The line looks as if two threads had printed at once. */
        MIXED_LINES,
        /** The line stops being JSON at a known character. */
        BAD_CHARACTER,
        /** The line exceeds a limit of the JSON parser, such as that on the digits of a number. */
        BEYOND_LIMIT,
        /** The line is JSON, but not an object with src, dest and body. */
        NOT_A_MESSAGE,
        /** The message has a field that does not belong beside {@code src}, {@code dest} and {@code body}. */
        UNKNOWN_FIELD,
        /** The message's {@code id} is not an integer. */
        BAD_ID,
        BAD_SRC,
        BAD_DEST,
        BAD_BODY,
        UNKNOWN_SRC,
        UNKNOWN_DEST,
        /** The message is for a client that has left because it already had its reply. */
        CLIENT_HAD_REPLY,
        /** The message is for a client that has left because its request timed out. */
        CLIENT_GAVE_UP,
        /** The message is for a client that has left and expects no reply. */
        CLIENT_LEFT,
        /** A script printed before it called {@code Maelstrom.serve}. */
        PRINTED_BEFORE_SERVE,
        /** A script printed to a {@code System.out} that it had saved before {@code Maelstrom.serve}. */
        KEPT_STDOUT,
        /** Like {@link #UNKNOWN_DEST}, in a run of upstream Maelstrom. */
        UPSTREAM_UNKNOWN_DEST,
        /** Like {@link #NOT_A_MESSAGE}, in a run of upstream Maelstrom. */
        UPSTREAM_NOT_A_MESSAGE,

        // ---- the node did not start, has exited, or did not answer init or the workload's setup request ----

        NOT_STARTED,
        /** The program cannot be started, probably because the interpreter in its shebang is missing. */
        NO_INTERPRETER,
        EXITED,
        /** The type of the answer is not the request's type followed by {@code _ok}. */
        WRONG_TYPE,
        /** The answer has fields that are not in the protocol. */
        EXTRA_FIELDS,
        ERROR_REPLY,
        /** The node answered that it does not support the request. */
        NOT_SUPPORTED,
        /** The node went deaf before it had answered. */
        DEAF_BEFORE_ANSWER,
        /** The node printed something in time, but that was not an answer. */
        UNUSABLE_ANSWER,
        /** The node printed something without a line end. */
        UNFINISHED_ANSWER,
        THREW_BEFORE_ANSWER,
        NO_ANSWER,
        /** The node did not answer, and may still be waiting for the reply to a request of its own. */
        NO_ANSWER_AFTER_REQUEST,

        // ---- the node is stuck, or causes work without end ----

        /** A handler needs a lock that another handler holds while it waits. */
        DEADLOCK,
        /** The node waits for something that never comes. */
        ENDLESS_WAIT,
        /** The node has used too much processor time without waiting for input. */
        LONG_TURN,
        /** The start script has used too much processor time before the node read a message. */
        SLOW_SCRIPT,
        /** The node has run too many loop iterations without waiting for input. */
        MANY_ITERATIONS,
        /** The node has used too much processor time within one simulated second. */
        BUSY_SECOND,
        /** The node has received too many messages within one simulated second. */
        MESSAGE_RATE,
        /** The node sends faster than the simulated network delivers. */
        CONGESTION,
        /** The run has had its share of the test's work. The node is not at fault. */
        WORK_LIMIT,
        /** One message has led to an endless series of further messages. */
        STORM,
        /** Timers fire more and more often. */
        TIMER_LEAK,
        /** The node's messages keep growing. */
        MESSAGE_GROWTH,
        /** The messages to clients and services no longer fit into memory. */
        TOO_MUCH_KEPT,
        /** Too many messages are waiting for a node that does not read them. */
        UNREAD_MESSAGES,
        /** Too many messages are in flight. */
        MANY_IN_FLIGHT,
        /** Too many bytes are in flight. */
        MUCH_IN_FLIGHT,

        // ---- limits of the simulator ----

        /** The node did something that the simulator does not support. */
        LEFT_VIRTUAL_TIME,
        /** The program behaves differently as a separate process than in-process. */
        DIFFERS_AS_PROCESS;

        /** Returns an error of this type, with the arguments for its format string. */
        public NodeError with(Object... values) {
            return new NodeError(this, List.of(values));
        }
    }

    /** Returns the sentence for this error, which is written to follow the node's name or "went deaf, because". */
    @Override
    public String toString() {
        return String.format(Locale.ROOT, format().replace(END_OF_FIRST_CLAUSE, ""), values.toArray());
    }

    /** Returns the beginning of the sentence, without its details and its advice, for a note of one line. */
    public String firstClause() {
        return String.format(Locale.ROOT, format().split(Pattern.quote(END_OF_FIRST_CLAUSE))[0], values.toArray());
    }

    private String format() {
        return FORMATS.get().get(Finding.nameOf(type));
    }

    /** Reads the lines of {@code node_errors.txt}, each of which has the form {@code name: format}. */
    private static Map<String, String> readFormats() {
        return Paragraph.read("bench/finding/node_errors.txt").stream()
                .flatMap(paragraph -> paragraph.headings().stream())
                .map(line -> line.split(": ", 2))
                .collect(Collectors.toMap(nameAndFormat -> nameAndFormat[0], nameAndFormat -> nameAndFormat[1]));
    }
}
