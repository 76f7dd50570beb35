package bench.cli.scorecard;

import module java.base;

import bench.base.os.BackgroundTask;
import bench.cli.print.TestResult;

/**
 * Runs the tests of a scorecard, several at a time where that cannot change a verdict. Two programs of one author may
 * use the same file or port, so a test waits for all earlier ones unless its program is isolated: it can use neither.
 * A test that load could disturb, such as one in real time, asks to be alone.
 */
public final class LevelScheduler implements AutoCloseable {
    private final int testsAtOnce;
    private final ExecutorService threads;
    private final List<Future<TestResult>> started = new ArrayList<>();

    /** A running test has one permit, or all of them if it is alone. */
    private final Semaphore machine;

    /** One program at one level. */
    public interface Test {
        boolean isIsolated() throws IOException;

        /** @param becomeAlone waits until no other test runs. None begins until this one has ended */
        TestResult run(Runnable becomeAlone) throws IOException, InterruptedException;
    }

    public LevelScheduler(int testsAtOnce) {
        this.testsAtOnce = testsAtOnce;
        this.threads = Executors.newFixedThreadPool(testsAtOnce);
        this.machine = new Semaphore(testsAtOnce, true);
    }

    /** Tests get their threads in the order of these calls. */
    public Future<TestResult> submit(Test test) {
        List<Future<TestResult>> earlier = List.copyOf(started);
        started.add(threads.submit(() -> {
            if (testsAtOnce > 1 && !test.isIsolated()) {
                for (Future<TestResult> other : earlier) {
                    BackgroundTask.await(other);
                }
            }
            return run(test);
        }));
        return started.getLast();
    }

    private TestResult run(Test test) throws IOException, InterruptedException {
        machine.acquire();
        AtomicInteger permits = new AtomicInteger(1);
        try {
            return test.run(() -> {
                machine.release(permits.getAndSet(testsAtOnce)); // first, or two such tests would wait for each other
                machine.acquireUninterruptibly(testsAtOnce);
            });
        } finally {
            machine.release(permits.get());
        }
    }

    /** Cancels the tests that have not ended. */
    @Override
    public void close() {
        threads.shutdownNow();
        threads.close();
    }
}
