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

/** An exception that is no bug of the bench, as a status and a message for the user. */
public record UserFacingError(Status status, String message) {

    /** Empty if the bench itself has failed. */
    public static Optional<UserFacingError> of(Throwable error, Context context) {
        return switch (error) {
            case UsageException _, BuildException _, Version.Newer _ -> of(Status.REFUSED, error.getMessage());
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
