import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.history.Event;
import bench.net.EventLoop.Clock;
import bench.net.EventLoop;
import bench.node.NodeClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node's clock leaps ahead and runs fast or slow, never goes back, and wakes its node at the right moment. */
class NodeClockTest {

    private static final long SECOND = 1_000_000_000;

    @TempDir
    private Path folder;

    private final EventLoop loop = new EventLoop(new Clock.Virtual());
    private final NodeClock clock = new NodeClock(loop);

    /** Lets the loop's clock come to this time. */
    private void passTo(long nanos) {
        loop.sleepUntil(nanos);
    }

    @Test
    void itAgreesWithTheLoopUntilItLeapsAheadAndRunsFastAndThenRightAgain() {
        passTo(SECOND);
        assertEquals(SECOND, clock.now());
        assertEquals(7 * SECOND + 1, clock.loopNanos(7 * SECOND + 1));
        clock.skew(30 * SECOND, 110);
        assertEquals(31 * SECOND, clock.now());
        passTo(11 * SECOND);
        clock.skew(0, 100);
        assertEquals(42 * SECOND, clock.now());
        passTo(12 * SECOND);
        assertEquals(43 * SECOND, clock.now());
    }

    /** A node that wakes a moment too early would ask for the same moment for ever. */
    @ParameterizedTest
    @ValueSource(ints = {90, 93, 100, 107, 110})
    void aDeadlineIsReachedAtItsMomentAndNotBefore(int percent) {
        passTo(17);
        clock.skew(5, percent);
        long end = clock.now() + 300;
        for (long deadline = clock.now() + 7; deadline < end; deadline += 7) {
            long wake = clock.loopNanos(deadline);
            passTo(wake - 1);
            assertTrue(clock.now() < deadline);
            passTo(wake);
            assertTrue(clock.now() >= deadline);
        }
    }

    @Test
    void aWaitForEverIsLongerThanAnySimulation() {
        clock.skew(0, 90);
        assertTrue(clock.loopNanos(Long.MAX_VALUE) > 365 * 86_400 * SECOND);
    }

    /** As on a laptop that was suspended: the timer of 20 s is due as soon as the clock has leapt over it. */
    @Test
    void aLeapMakesTimersDueAndAFastClockMakesThemEarly() throws Exception {
        List<Long> millis = new ArrayList<>();
        var options = Scripts.parse(List.of("-w", "echo", "--node-count", "1"), 1)
                .withPlan(Scripts.scenario("""
                        test
                        ----
                        2 s  begin clock {"n0" [30000 110]}
                        3 s  n0 echo "a"
                        16 s  n0 echo "b"
                        """).plan());
        Scripts.compile("script", """
                record Echo(Object echo) {}
                record EchoOk(Object echo) {}
                void main() {
                    Maelstrom.serve(node -> {
                        node.on(Echo.class, request -> new EchoOk(request.echo()));
                        node.after(20_000, () -> {
                            node.log("due");
                            node.after(11_000, () -> node.log("due"));
                        });
                    });
                }
                """, folder).run("script", options, (nanos, event) -> {
                    if (event instanceof Event.Log) {
                        millis.add(nanos / 1_000_000);
                    }
                });
        assertEquals(List.of(2_000L, 12_000L), millis);
    }
}
