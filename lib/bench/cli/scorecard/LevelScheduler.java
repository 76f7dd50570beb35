package bench.cli.scorecard;

import module java.base;
import bench.base.os.BackgroundTask;
import bench.cli.print.TestResult;

/**
 * Runs the tests of a scorecard, several at a time where that cannot change a verdict. Two programs of one author may
 * use the same file or port, so a test waits for all earlier ones unless its program is isolated: it can use neither.
 */
public final class LevelScheduler implements AutoCloseable {
    private final ExecutorService threads;
    private final boolean mayOverlap;
    private final List<Future<TestResult>> started = new ArrayList<>();
    private volatile boolean hasOverlapped;

    /** Tests share the read lock. One that is repeated alone takes the write lock. */
    private final ReadWriteLock machine = new ReentrantReadWriteLock(true);

    /** One program at one level. */
    public interface Test {
        boolean isIsolated() throws IOException;

        TestResult run() throws IOException, InterruptedException;
    }

    public LevelScheduler(int testsAtOnce) {
        this.threads = Executors.newFixedThreadPool(testsAtOnce);
        this.mayOverlap = testsAtOnce > 1;
    }

    /** Tests begin in the order of these calls. */
    public Future<TestResult> submit(Test test) {
        List<Future<TestResult>> earlier = List.copyOf(started);
        Future<TestResult> result = threads.submit(() -> {
            if (mayOverlap && test.isIsolated()) {
                hasOverlapped = true;
            } else {
                awaitAll(earlier);
            }
            TestResult first = run(test, machine.readLock());
            return mayHaveFailedUnderLoad(first) ? run(test, machine.writeLock()) : first;
        });
        started.add(result);
        return result;
    }

    /** In real time, the load of another test can make a node fail. */
    private boolean mayHaveFailedUnderLoad(TestResult result) {
        return hasOverlapped && !result.isValid() && result.engine().equals("live");
    }

    private static TestResult run(Test test, Lock lock) throws IOException, InterruptedException {
        lock.lockInterruptibly();
        try {
            return test.run();
        } finally {
            lock.unlock();
        }
    }

    private static void awaitAll(List<Future<TestResult>> tests) throws IOException {
        for (Future<TestResult> test : tests) {
            BackgroundTask.await(test);
        }
    }

    /** Cancels the tests that have not ended. */
    @Override
    public void close() {
        threads.shutdownNow();
        threads.close();
    }
}
