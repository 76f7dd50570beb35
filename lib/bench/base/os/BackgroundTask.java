package bench.base.os;

import module java.base;

/** Work on a thread of its own, whose result or exception reaches the caller as if it had done the work itself. */
public record BackgroundTask<T>(Future<T> task) {

    public static <T> BackgroundTask<T> start(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        Thread.ofPlatform().daemon().name("background").start(task);
        return new BackgroundTask<>(task);
    }

    /** Waits until the work has ended. An interrupt stays pending. */
    public T await() throws IOException {
        return await(task);
    }

    /** Waits for any other task in the same way. */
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
