package bench.base.os;

import module java.base;

/** Work on a thread of its own, whose result or exception reaches the caller as if it had done the work itself. */
public final class BackgroundTask<T> {

    private final FutureTask<T> task;

    private BackgroundTask(Callable<T> work) {
        task = new FutureTask<>(work);
    }

    public static <T> BackgroundTask<T> start(Callable<T> work) {
        BackgroundTask<T> started = new BackgroundTask<>(work);
        Thread.ofPlatform().daemon().name("background").start(started.task);
        return started;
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
