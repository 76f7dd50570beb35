package bench.history;

import module java.base;

/**
 * Guesses whether an exception in a node reports a timeout. A timeout is normal during faults, so the bench excuses it.
 * Unless the helper library has thrown the exception, only its text can tell.
 *
 * <p>There are two matchers, because their callers must avoid opposite errors.
 */
public enum TimeoutMatcher {
    /**
     * Knows only the wording of Java's libraries and of the helper. It is for the parity check, which compares a
     * program in-process and as a separate process. There, a false match would hide a real difference.
     */
    STRICT(
            "(Timeout|Interrupted|Cancellation)\\w*Exception",
            "(?i: timed out)",
            "RpcError.*( has not answered within | was not free for |(?i:timeout))"),

    /**
     * Knows the wording of all common languages, and also matches an rpc's error reply. It is for verdicts, where a
     * missed timeout would fail a correct node.
     */
    LENIENT("(?i)time(?:d)?[ _-]?out|deadline|elapsed|cancel|queue\\.Empty|rpc[ _]?(?:error|exception)");

    /** Finds the programming errors of Java, Python and Go, such as a null pointer or an index out of bounds. */
    private static final Pattern PROGRAMMING_ERROR =
            Pattern.compile("NullPointer|OutOfBounds|ConcurrentModification|IndexError|changed size|runtime error");

    private final Pattern timeoutWording;

    TimeoutMatcher(String... regexes) {
        this.timeoutWording = Pattern.compile(String.join("|", regexes));
    }

    /** Whether the exception is a programming error, which never reports a timeout, whatever else its text says. */
    public static boolean isProgrammingError(Thrown thrown) {
        return PROGRAMMING_ERROR.matcher(thrown.text()).find();
    }

    /** Whether the exception reports a timeout. */
    public boolean matches(Thrown thrown) {
        if (thrown.rpcError().isPresent()) {
            return thrown.rpcError().get().code() == OpError.TIMED_OUT;
        }
        if (!matches(thrown.text())) {
            return false;
        }
        // The lenient words are common. For example, a NullPointerException may name a variable called "deadline".
        return this == STRICT || !isProgrammingError(thrown);
    }

    /** Whether a text reports a timeout. This is for the text of an error reply, which may reword an exception. */
    public boolean matches(String text) {
        return timeoutWording.matcher(text).find();
    }
}
