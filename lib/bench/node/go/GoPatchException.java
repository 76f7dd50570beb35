package bench.node.go;

/** Says why a Go program cannot be built with the patched runtime. The message is a clause that can follow a colon. */
public final class GoPatchException extends RuntimeException {

    public GoPatchException(String reason) {
        super(reason);
    }
}
