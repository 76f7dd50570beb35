package bench.history;

import module java.base;

/**
 * Says whether an exception is a timeout. Unless the helper has thrown it, only its text can tell. A match excuses the
 * exception, and a wrong guess does different harm to each caller, so each has a matcher of its own.
 */
public enum TimeoutMatcher {
    /** The words of Java's libraries and the helper. In the parity check, a wrong match would hide a difference. */
    STRICT(
            "(Timeout|Interrupted|Cancellation)\\w*Exception"
                    + "|(?i: timed out)|RpcError.*( has not answered within | was not free for |(?i:timeout))"),
    /** The words of all usual languages, also for an error reply. In a verdict, a miss would fail a correct node. */
    LENIENT("(?i)time(?:d)?[ _-]?out|deadline|elapsed|cancel|queue\\.Empty|rpc[ _]?(?:error|exception)");

    private static final Pattern ACCIDENTS =
            Pattern.compile("NullPointer|OutOfBounds|ConcurrentModification|IndexError|changed size|runtime error");

    private final Pattern words;

    TimeoutMatcher(String words) {
        this.words = Pattern.compile(words);
    }

    /** Whether it is an exception that nobody throws to report a timeout, whatever else its text says. */
    public static boolean isAccident(Thrown thrown) {
        return ACCIDENTS.matcher(thrown.text()).find();
    }

    /** The lenient words are so common, as in a variable named {@code deadline}, that an accident may have them. */
    public boolean matches(Thrown thrown) {
        return thrown.rpcError()
                .map(error -> error.code() == 0)
                .orElseGet(() -> matches(thrown.text()) && (this == STRICT || !isAccident(thrown)));
    }

    /** For the text of an error reply, which may reword an exception. */
    public boolean matches(String text) {
        return words.matcher(text).find();
    }
}
