package bench.base.os;

import module java.base;

/**
 * Runs work on a daemon thread. Unlike a {@link Future}, it rethrows the work's own exception, as if the caller had
 * done the work itself.
 */
public record BackgroundTask<T>(Future<T> task) {

    public static <T> BackgroundTask<T> start(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        Thread.ofPlatform().daemon().name("background").start(task);
        return new BackgroundTask<>(task);
    }

    /** Waits for this task, like {@link #await(Future)}. */
    public T await() throws IOException {
        return await(task);
    }

    /**
     * Waits for a task, and returns its result or throws its exception. A checked exception other than
     * {@link IOException} is wrapped in an {@link IllegalStateException}.
     *
     * @throws CancellationException if the waiting thread is interrupted. Its interrupt status stays set
     */
    public static <T> T await(Future<T> task) throws IOException {
        try {
            return task.get();
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case IOException cause -> throw cause;
                case RuntimeException cause -> throw cause;
                case Error cause -> throw cause;
                default -> throw new IllegalStateException(e.getCause());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted");
        }
    }
}
