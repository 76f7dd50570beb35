package bench.program;

/** Says why something could not be downloaded, unpacked or stored. The message is one line for the user. */
public final class InstallException extends RuntimeException {

    public InstallException(String message) {
        super(message);
    }
}
