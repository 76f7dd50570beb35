package bench.check;

import module java.base;
import bench.history.format.EdnMap;
import bench.history.format.Keyword;

/**
 * How a run ended. The constants are ordered from best to worst, and methods rely on that order. A checker's verdict is
 * one of the first three.
 */
public enum Status {
    /** The checkers found nothing wrong. */
    VALID(0),

    /** The checkers could not decide. */
    UNKNOWN(2),

    /** A checker found a violation. */
    INVALID(1),

    /** The run did not begin, because the command was wrong. */
    REFUSED(254),

    /** The run could not be finished. */
    BROKEN(255);

    private final int exitCode;

    Status(int exitCode) {
        this.exitCode = exitCode;
    }

    /** Returns the exit code for this status, which is the same as in upstream Maelstrom. */
    public int status() {
        return exitCode;
    }

    /** Returns the status with this exit code. Any other code, as after a signal, means {@link #BROKEN}. */
    public static Status ofStatus(int exitCode) {
        return Stream.of(values()).filter(status -> status.exitCode == exitCode).findFirst().orElse(BROKEN);
    }

    /** Reads {@code :valid?} from a whole {@code results.edn}, or from one checker's entry in that file. */
    public static Status of(EdnMap results) {
        Optional<Boolean> isValid = results.get("valid?", Boolean.class);
        if (isValid.isEmpty()) {
            return UNKNOWN;
        }
        return isValid.get() ? VALID : INVALID;
    }

    /** Returns the status with this lower-case name, if there is one. */
    public static Optional<Status> named(String name) {
        return Stream.of(values()).filter(status -> status.toString().equals(name)).findFirst();
    }

    /** Returns the worse of the two statuses. */
    public Status and(Status other) {
        return compareTo(other) >= 0 ? this : other;
    }

    /** Whether the run counts against the node, because it is invalid or could not be finished. */
    public boolean isFailure() {
        return this == INVALID || this == BROKEN;
    }

    /** Whether the run got as far as the checkers, whatever their verdict. */
    public boolean isJudged() {
        return compareTo(INVALID) <= 0;
    }

    /** Returns the value for Jepsen's {@code :valid?}: true, false or {@code :unknown}. */
    public Object edn() {
        if (this == UNKNOWN) {
            return Keyword.of("unknown");
        }
        return this == VALID;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
