package bench.program;

/**
 * Thrown if a program cannot run in the simulator. The message is a phrase that continues after the program's name,
 * such as "is linked statically".
 */
public final class NotSimulatableException extends RuntimeException {

    public NotSimulatableException(String reason) {
        super(reason);
    }
}
