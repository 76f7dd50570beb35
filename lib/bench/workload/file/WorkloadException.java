package bench.workload.file;

/**
 * Signals a mistake in a user's workload, such as an exception in its check. It ends the test without a verdict on the
 * node. The message is one line for the user, with the place and the reason.
 */
public final class WorkloadException extends RuntimeException {

    /** @param place the workload's file, with a line if that is known, as in {@code BankWorkload.java:21} */
    WorkloadException(String place, String reason) {
        super("The workload, not the node, has failed at " + place + ": " + reason);
    }
}
