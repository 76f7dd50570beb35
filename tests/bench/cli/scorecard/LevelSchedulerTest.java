import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;

import bench.check.Status;
import bench.cli.print.TestResult;
import bench.cli.scorecard.LevelScheduler;
import org.junit.jupiter.api.Test;

/** Which tests of a scorecard run at the same time. */
class LevelSchedulerTest {
    private final List<String> events = new CopyOnWriteArrayList<>();
    private final CountDownLatch isolatedHasRun = new CountDownLatch(1);

    /** A failing test. Unless it is isolated itself, it lasts until an isolated one has run. */
    private LevelScheduler.Test test(String name, boolean isIsolated, String engine) {
        return new LevelScheduler.Test() {
            @Override
            public boolean isIsolated() {
                return isIsolated;
            }

            @Override
            public TestResult run() throws InterruptedException {
                if (isIsolated) {
                    isolatedHasRun.countDown();
                } else {
                    events.add(name + " begins");
                    isolatedHasRun.await();
                    events.add(name + " ends");
                }
                return new TestResult(name, "node", engine, Status.INVALID, List.of(), Duration.ZERO);
            }
        };
    }

    private static void run(LevelScheduler.Test... tests) throws Exception {
        try (LevelScheduler scheduler = new LevelScheduler(tests.length)) {
            for (Future<TestResult> result : Stream.of(tests).map(scheduler::submit).toList()) {
                result.get();
            }
        }
    }

    @Test
    void onlyAnIsolatedProgramRunsBesideEarlierOnes() throws Exception {
        run(test("1", false, "sim"), test("2", false, "sim"), test("3a", true, "sim"));
        assertEquals(List.of("1 begins", "1 ends", "2 begins", "2 ends"), events);
    }

    @Test
    void aFailureInRealTimeIsRepeatedBeforeLaterProgramsLeaveFilesBehind() throws Exception {
        run(test("1", false, "live"), test("2", false, "sim"), test("3a", true, "sim"));
        assertEquals(List.of("1 begins", "1 ends", "1 begins", "1 ends", "2 begins", "2 ends"), events);
    }
}
