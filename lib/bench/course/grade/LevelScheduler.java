package bench.course.grade;

import module java.base;
import bench.base.os.BackgroundTask;
import bench.verify.TestResult;

/**
 * Runs the tests of a scorecard, several at a time where that cannot change a verdict. Two programs of one author may
 * use the same file or port, so they take turns, except for those that are isolated: they can use neither. A test that
 * load could disturb, such as one in real time, asks to be alone.
 */
public final class LevelScheduler implements AutoCloseable {
    private static final int ALL_PERMITS = Integer.MAX_VALUE;

    private final int testsAtOnce;

    /** Finds out which tests are isolated. That builds their programs, ahead of the tests. */
    private final ExecutorService dispatcher = Executors.newSingleThreadExecutor();

    private final ExecutorService inTurn = Executors.newSingleThreadExecutor();
    private final ExecutorService sideBySide;

    /** A running test and the dispatcher's build each have one permit. A test that is alone has them all. */
    private final Semaphore machine = new Semaphore(ALL_PERMITS, true);

    /** One program at one level. */
    public interface Test {
        boolean isIsolated() throws IOException;

        /** @param becomeAlone waits until no other test or build runs. None begins until this one has ended */
        TestResult run(Runnable becomeAlone) throws IOException, InterruptedException;
    }

    public LevelScheduler(int testsAtOnce) {
        this.testsAtOnce = testsAtOnce;
        this.sideBySide = Executors.newFixedThreadPool(Math.max(1, testsAtOnce - 1)); // inTurn runs one more
    }

    /** Tests that take turns do so in the order of these calls. */
    public Future<TestResult> submit(Test test) {
        FutureTask<Boolean> isolated = new FutureTask<>(() -> testsAtOnce > 1 && isIsolated(test));
        FutureTask<TestResult> result =
                new FutureTask<>(() -> {
                    BackgroundTask.await(isolated); // throws what the dispatcher has met
                    return run(test);
                });
        dispatcher.execute(() -> {
            isolated.run();
            (isolated.state() == Future.State.SUCCESS && isolated.resultNow() ? sideBySide : inTurn).execute(result);
        });
        return result;
    }

    private boolean isIsolated(Test test) throws IOException, InterruptedException {
        machine.acquire();
        try {
            return test.isIsolated();
        } finally {
            machine.release();
        }
    }

    private TestResult run(Test test) throws IOException, InterruptedException {
        machine.acquire();
        AtomicInteger permits = new AtomicInteger(1);
        try {
            return test.run(() -> {
                machine.release(permits.getAndSet(ALL_PERMITS)); // first, or two such tests would wait for each other
                machine.acquireUninterruptibly(ALL_PERMITS);
            });
        } finally {
            machine.release(permits.get());
        }
    }

    /** Cancels the tests that have not ended. */
    @Override
    public void close() {
        dispatcher.shutdownNow();
        dispatcher.close();
        Stream.of(inTurn, sideBySide).forEach(ExecutorService::shutdownNow);
        Stream.of(inTurn, sideBySide).forEach(ExecutorService::close);
    }
}
