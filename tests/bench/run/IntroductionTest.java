import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.finding.NodeError.Type;
import bench.history.Journal;
import bench.net.EventLoop;
import bench.net.Exit;
import bench.net.Message;
import bench.net.Node;
import bench.net.StdoutLine;
import bench.net.nemesis.WallClocks;
import bench.node.NodeFailure;
import bench.run.TestRun;
import bench.run.Testbed;
import bench.run.budget.EarlyStops;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node that waits for a processor gets more time for {@code init}, but not without an end. */
class IntroductionTest {

    /** Answers {@code init} after a delay. */
    private record SlowStarter(EventLoop loop, Output output, int seconds, boolean isStarved) implements Node {

        @Override
        public void receive(Message init) {
            loop.after(
                    TimeUnit.SECONDS.toNanos(seconds),
                    () ->
                            output.hear(
                                    StdoutLine.parse(
                                            """
                                            {"src":"n0","dest":"%s","body":{"type":"init_ok","in_reply_to":1}}\
                                            """
                                                    .formatted(init.src()))));
        }

        @Override
        public boolean isStarved(Duration processorTime) {
            return isStarved;
        }

        @Override
        public void kill() {}

        @Override
        public void pause() {}

        @Override
        public void resume() {}

        @Override
        public Optional<Exit> exit() {
            return Optional.empty();
        }
    }

    @ParameterizedTest
    @CsvSource({"9, false, true", "11, false, false", "59, true, true", "61, true, false"})
    void theTestBeginsIfTheAnswerComesInTime(int seconds, boolean isStarved, boolean begins) {
        EventLoop loop = new EventLoop(new EventLoop.Clock.Virtual());
        Testbed bed =
                new Testbed(
                        Scripts.parse(List.of("-w", "echo", "--node-count", "1", "--rate", "0"), 1),
                        loop,
                        (_, output) -> new SlowStarter(loop, output, seconds, isStarved),
                        new WallClocks(),
                        EarlyStops.NONE,
                        Journal.NOBODY);
        TestRun run = new TestRun(bed, TestRun.Observer.NOBODY);
        assertEquals(
                begins ? Optional.empty() : Optional.of(Type.NO_ANSWER.with("init", 10L, "protocol")),
                run.run().failure().map(NodeFailure::mistake));
    }
}
