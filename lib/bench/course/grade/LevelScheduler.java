package bench.course.grade;

import module java.base;
import bench.base.os.BackgroundTask;
import bench.verify.TestResult;

/**
 * Runs the tests of a scorecard, several at a time where that cannot change a verdict.
 *
 * <p>Two programs of one author may use the same file or port, so tests normally run one after the other. The exception
 * is an <i>isolated</i> test, whose program is known to use neither files nor ports. It runs in parallel with others.
 *
 * <p>A test can ask to run alone if a busy machine could change its result, as it can for a test in real time.
 */
public final class LevelScheduler implements AutoCloseable {

    private static final int ALL_PERMITS = Integer.MAX_VALUE;

    private final int testsAtOnce;

    /**
     * Finds out whether each test is isolated, and hands the test to one of the two executors below. As a side effect,
     * programs are built ahead of their tests.
     */
    private final ExecutorService dispatcher = Executors.newSingleThreadExecutor();

    /** Runs the tests that are not isolated, one after the other. */
    private final ExecutorService sequential = Executors.newSingleThreadExecutor();

    /** Runs the isolated tests. */
    private final ExecutorService parallel;

    /**
     * Each running test holds one permit, and so does the dispatcher while it builds. A test that runs alone holds all
     * of them. The semaphore is fair, so no other test starts while one waits to be alone.
     */
    private final Semaphore machine = new Semaphore(ALL_PERMITS, /* fair= */ true);

    /** The test of one program at one level. */
    public interface Test {
        /** Whether the program is known to use neither files nor ports. Finding that out may build the program. */
        boolean isIsolated() throws IOException;

        /**
         * Runs the test.
         *
         * @param becomeAlone when run, waits until no other test or build is running. From then on, none starts until
         *     this test has ended
         */
        TestResult run(Runnable becomeAlone) throws IOException, InterruptedException;
    }

    /** @param testsAtOnce the maximum number of tests that run at the same time */
    public LevelScheduler(int testsAtOnce) {
        this.testsAtOnce = testsAtOnce;

        int parallelThreads = Math.max(1, testsAtOnce - 1); // the sequential executor accounts for one test
        this.parallel = Executors.newFixedThreadPool(parallelThreads);
    }

    /** Schedules a test. Tests that are not isolated run in the order of these calls. */
    public Future<TestResult> submit(Test test) {
        FutureTask<Boolean> isolationCheck = new FutureTask<>(() -> mayRunInParallel(test));
        FutureTask<TestResult> testRun =
                new FutureTask<>(() -> {
                    BackgroundTask.await(isolationCheck); // if the check threw an exception, the test fails with it
                    return run(test);
                });

        dispatcher.execute(() -> {
            isolationCheck.run();
            boolean isIsolated = isolationCheck.state() == Future.State.SUCCESS && isolationCheck.resultNow();
            ExecutorService executor = isIsolated ? parallel : sequential;
            executor.execute(testRun);
        });
        return testRun;
    }

    private boolean mayRunInParallel(Test test) throws IOException, InterruptedException {
        if (testsAtOnce <= 1) {
            return false;
        }
        machine.acquire();
        try {
            return test.isIsolated();
        } finally {
            machine.release();
        }
    }

    private TestResult run(Test test) throws IOException, InterruptedException {
        machine.acquire();
        AtomicInteger heldPermits = new AtomicInteger(1);
        try {
            return test.run(() -> acquireAllPermits(heldPermits));
        } finally {
            machine.release(heldPermits.get());
        }
    }

    /**
     * Waits until nobody else uses the machine. The test first gives up its own permit: if two tests each kept theirs
     * and waited for all the others, they would deadlock.
     */
    private void acquireAllPermits(AtomicInteger heldPermits) {
        machine.release(heldPermits.getAndSet(ALL_PERMITS));
        machine.acquireUninterruptibly(ALL_PERMITS);
    }

    /** Cancels the tests that have not ended, and waits until they have stopped. */
    @Override
    public void close() {
        // The dispatcher stops first, because it submits tests to the other two executors.
        dispatcher.shutdownNow();
        dispatcher.close();

        sequential.shutdownNow();
        parallel.shutdownNow();
        sequential.close();
        parallel.close();
    }
}
