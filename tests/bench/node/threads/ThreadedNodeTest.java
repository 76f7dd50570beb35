import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.node.NodeFactory;
import bench.node.SimulatedNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node with threads behaves like a process: it has streams, an exit status and a disk, and faults reach it. */
class ThreadedNodeTest {
    private static final NodeFactory PROGRAM = SampleProgram.named("ProcessSamples").load();

    private final SampleRun run = new SampleRun(0);

    @ParameterizedTest
    @CsvSource({"scanner, scanner: next", "polling, polling: next", "descriptors, by descriptors: next"})
    void itReadsAMessageThatComesLater(String sample, String expected) {
        SimulatedNode node = run.start(PROGRAM, sample);
        run.pass(1_000);
        node.receive(SampleRun.message("next"));
        run.pass(3);
        assertEquals(List.of(expected), run.lines(), run::toString);
    }

    @Test
    void aLoopThatRetriesLetsTimePass() {
        assertEquals(List.of("retryLoops: [2]"), run.finish(PROGRAM, "retryLoops").lines());
    }

    @Test
    void aFiniteLoopWithExceptionsTakesLittleVirtualTime() {
        assertEquals(List.of("manyExceptions: true"), run.finish(PROGRAM, "manyExceptions").lines());
    }

    @Test
    void exitEndsAllThreadsAtOnce() {
        assertEquals(3, run.start(PROGRAM, "exit").exit().orElseThrow().status());
        assertEquals(List.of(), run.lines());
    }

    @Test
    void threadsObeyAPauseAFastClockAndAKill() {
        SimulatedNode node = run.start(PROGRAM, "ticks");
        run.pass(150);
        node.pause();
        run.pass(350);
        node.resume();
        node.skew(0, 200);
        run.pass(120);
        node.kill();
        run.pass(1_000);
        assertEquals(
                List.of(0L, 100L, 500L, 550L, 600L),
                run.history().stream().map(line -> TimeUnit.NANOSECONDS.toMillis(line.nanos())).toList());
    }

    @Test
    void aFileSurvivesAKillAndItsLockDoesNot(@TempDir Path disk) {
        run.withDisk(disk).finish(PROGRAM, "disk").finish(PROGRAM, "disk");
        assertEquals(List.of("disk: 1", "disk: 2"), run.lines(), run::toString);
    }
}
