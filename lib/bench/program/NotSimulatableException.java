package bench.program;

/** Says why a program cannot be simulated, in words that go on after the program's name. */
public final class NotSimulatableException extends RuntimeException {

    public NotSimulatableException(String reason) {
        super(reason);
    }
}
