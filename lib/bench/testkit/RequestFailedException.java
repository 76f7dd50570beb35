package bench.testkit;

/** Thrown when a node answers a test's request with an error, or does not answer in time. */
public final class RequestFailedException extends RuntimeException {

    /** Maelstrom's error code for a timeout. */
    public static final int TIMEOUT = 0;

    private final int code;

    RequestFailedException(int code, String message) {
        super(message);
        this.code = code;
    }

    /** Returns the code of the node's error, or {@link #TIMEOUT} if there was no answer. */
    public int code() {
        return code;
    }
}
