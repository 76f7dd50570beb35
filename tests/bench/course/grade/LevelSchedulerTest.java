import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.course.grade.LevelScheduler;
import bench.verify.TestResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which tests of a scorecard run at the same time. */
@Tag("real")
class LevelSchedulerTest {
    private final List<String> events = new CopyOnWriteArrayList<>();

    /** Lets two tests go on only when both are running. */
    private final Phaser both = new Phaser(2);

    private record FakeTest(boolean isIsolated, Consumer<Runnable> work) implements LevelScheduler.Test {
        @Override
        public TestResult run(Runnable becomeAlone) {
            work.accept(becomeAlone);
            return null;
        }
    }

    private static void run(LevelScheduler.Test... tests) throws Exception {
        try (LevelScheduler scheduler = new LevelScheduler(tests.length + 1)) {
            for (Future<TestResult> result : Stream.of(tests).map(scheduler::submit).toList()) {
                result.get();
            }
        }
    }

    private void work(String name) {
        events.add(name + " begins");
        LockSupport.parkNanos(50_000_000); // time for another test to get in between, if it could
        events.add(name + " ends");
    }

    @Test
    void programsThatAreNotIsolatedTakeTurns() throws Exception {
        FakeTest first =
                new FakeTest(
                        false,
                        _ -> {
                            both.arriveAndAwaitAdvance();
                            work("1");
                        });
        run(first, new FakeTest(false, _ -> work("2")), new FakeTest(true, _ -> both.arriveAndAwaitAdvance()));
        assertEquals(List.of("1 begins", "1 ends", "2 begins", "2 ends"), events);
    }

    @Test
    void aProgramThatIsNotIsolatedDoesNotWaitForOneThatIs() throws Exception {
        run(
                new FakeTest(
                        true,
                        _ -> {
                            both.arriveAndAwaitAdvance();
                            events.add("1");
                        }),
                new FakeTest(
                        false,
                        _ -> {
                            events.add("2");
                            both.arriveAndAwaitAdvance();
                        }));
        assertEquals(List.of("2", "1"), events);
    }

    @Test
    void aTestThatAsksToBeAloneWaitsForTheBuildOfALaterOne() throws Exception {
        run(
                new FakeTest(
                        true,
                        becomeAlone -> {
                            both.arriveAndAwaitAdvance();
                            becomeAlone.run();
                            work("live");
                        }),
                new LevelScheduler.Test() {
                    @Override
                    public boolean isIsolated() {
                        both.arriveAndAwaitAdvance();
                        work("build");
                        return true;
                    }

                    @Override
                    public TestResult run(Runnable becomeAlone) {
                        return null;
                    }
                });
        assertEquals(List.of("build begins", "build ends", "live begins", "live ends"), events);
    }

    @Test
    void twoRunningTestsThatAskToBeAloneTakeTurns() throws Exception {
        FakeTest live =
                new FakeTest(
                        true,
                        becomeAlone -> {
                            both.arriveAndAwaitAdvance();
                            becomeAlone.run();
                            work("live");
                        });
        run(live, live);
        assertEquals(List.of("live begins", "live ends", "live begins", "live ends"), events);
    }
}
