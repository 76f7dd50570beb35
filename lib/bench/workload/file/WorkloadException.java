package bench.workload.file;

/**
 * Signals a mistake in a user's workload, such as an exception in its check. It ends the test without a verdict on the
 * node. The message is one line for the user, with the place and the reason.
 */
public final class WorkloadException extends RuntimeException {

    private final String place;

    /** @param place the workload's file, with a line if that is known, as in {@code BankWorkload.java:21} */
    WorkloadException(String place, String reason) {
        this(place, reason, /* thrown= */ null);
    }

    /** @param thrown what the workload's code has thrown; null if it has only broken a rule */
    WorkloadException(String place, String reason, Throwable thrown) {
        super("The workload, not the node, has failed at " + place + ": " + reason, thrown);
        this.place = place;
    }

    public String place() {
        return place;
    }

    /** Whether the workload's code was stopped, because it had computed for too long. */
    public boolean isTimeout() {
        return getCause() instanceof LoopGuard.TimeoutError;
    }
}
