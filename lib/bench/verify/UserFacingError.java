package bench.verify;

import module java.base;
import bench.base.Context;
import bench.base.UsageException;
import bench.base.Version;
import bench.base.io.LenientText;
import bench.check.Status;
import bench.program.BuildException;
import bench.program.InstallException;
import bench.run.storage.Store;
import bench.search.pool.Worker;
import bench.workload.file.WorkloadException;

/**
 * What the user is told about an expected exception, such as a wrong option, a compile error or a full disk. Any other
 * exception is a bug of the bench.
 *
 * @param status {@code REFUSED} if the user's input was wrong, and {@code BROKEN} if the work could not be finished
 */
public record UserFacingError(Status status, String message) {

    /** Returns the status and the message for an exception, or empty if the exception is a bug of the bench. */
    public static Optional<UserFacingError> of(Throwable error, Context context) {
        return switch (error) {
            case UsageException _, BuildException _, WorkloadException _, Version.Newer _ ->
                    of(Status.REFUSED, error.getMessage());
            case LenientText.Unreadable _ -> of(Status.REFUSED, context.shown(error.getMessage()));
            case InstallException _ -> of(Status.BROKEN, error.getMessage());
            case Worker.JobException e -> of(e.status, e.getMessage());
            case IOException e -> of(Status.BROKEN, "maelstrom: " + Store.reason(e));
            case UncheckedIOException e -> of(e.getCause(), context);
            default -> Optional.empty();
        };
    }

    private static Optional<UserFacingError> of(Status status, String message) {
        return Optional.of(new UserFacingError(status, message));
    }
}
