package bench.node.go;

/**
 * Thrown if a Go program cannot be built with the patched runtime that gives it virtual time.
 *
 * <p>The message is shown to the user after a colon, so it is a clause in lower case, such as "it has no package main".
 */
public final class GoPatchException extends RuntimeException {

    public GoPatchException(String reason) {
        super(reason);
    }
}
