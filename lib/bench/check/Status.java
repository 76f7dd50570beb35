package bench.check;

import module java.base;
import bench.history.format.EdnMap;
import bench.history.format.Keyword;

/**
 * How a run ended, from the best to the worst. A checker's verdict is one of the first three. A refused run has not
 * begun, because the command was wrong; a broken one could not be finished.
 */
public enum Status {
    VALID(0),
    UNKNOWN(2),
    INVALID(1),
    REFUSED(254),
    BROKEN(255);

    private final int status;

    Status(int status) {
        this.status = status;
    }

    /** The exit code, which is Maelstrom's. */
    public int status() {
        return status;
    }

    /** What an exit code says. A process that a signal ended is broken, too. */
    public static Status ofStatus(int status) {
        return Stream.of(values()).filter(ending -> ending.status == status).findFirst().orElse(BROKEN);
    }

    /** What a whole {@code results.edn} says, or a checker's entry in it: see {@link #edn}. */
    public static Status of(EdnMap results) {
        return results.get("valid?", Boolean.class).map(isValid -> isValid ? VALID : INVALID).orElse(UNKNOWN);
    }

    /** The ending with this name in small letters. */
    public static Optional<Status> named(String name) {
        return Stream.of(values()).filter(ending -> ending.toString().equals(name)).findFirst();
    }

    public Status and(Status other) {
        return compareTo(other) >= 0 ? this : other;
    }

    /** Whether the run speaks against the node: it is invalid, or could not be finished. */
    public boolean isFailure() {
        return this == INVALID || this == BROKEN;
    }

    public boolean isJudged() {
        return compareTo(INVALID) <= 0;
    }

    /** Jepsen's {@code :valid?}: true, false or {@code :unknown}. */
    public Object edn() {
        return this == UNKNOWN ? Keyword.of("unknown") : (Object) (this == VALID);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
