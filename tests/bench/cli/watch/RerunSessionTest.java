import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.base.Context;
import bench.base.os.BackgroundTask;
import bench.check.Status;
import bench.cli.print.Page;
import bench.cli.print.ResultPage;
import bench.cli.watch.FinishedTest;
import bench.cli.watch.RerunSession;
import bench.program.BinParser;
import bench.verify.TestResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which of its runs decides the exit status of {@code --watch}. */
@Tag("real")
class RerunSessionTest {

    private static final FinishedTest PASS =
            new FinishedTest(
                    TestResult.unfinished("1", "node", Status.VALID, "", Duration.ZERO),
                    new ResultPage(Page.EMPTY, Page.EMPTY, Page.EMPTY, Page.EMPTY, Page.EMPTY));

    private final Pipe keys;

    @TempDir private Path folder;

    RerunSessionTest() throws IOException {
        keys = Pipe.open();
    }

    private void press(char key) throws IOException {
        keys.sink().write(ByteBuffer.wrap(new byte[] {(byte) key}));
    }

    /** Starts with seed 1, and presses the next of these keys whenever the session is idle. */
    private Status watch(RerunSession.Attempt attempt, Character... whenIdle) throws InterruptedException {
        Iterator<Character> next = List.of(whenIdle).iterator();
        OutputStream screen =
                new ByteArrayOutputStream() {
                    @Override
                    public void flush() throws IOException {
                        if (toString().contains("q quit")) {
                            reset();
                            press(next.next());
                        }
                    }
                };
        Context context =
                Contexts.of(
                        Shell.in(folder),
                        Channels.newInputStream(keys.source()),
                        screen,
                        screen,
                        1,
                        Context.NodeLimits.DEFAULT);
        return new RerunSession(context, BinParser.parse("sh", context), List::of, 1, attempt).run();
    }

    @Test
    void anErrorReplacesAnEarlierPass() throws InterruptedException {
        assertEquals(
                Status.BROKEN,
                watch(
                        seed -> {
                            if (seed > 1) {
                                throw new StackOverflowError();
                            }
                            return PASS;
                        },
                        'n',
                        'q'));
    }

    @Test
    void aCancelledRunDeliversNoResult() throws InterruptedException {
        assertEquals(
                Status.BROKEN,
                watch(seed -> {
                    BackgroundTask.start(() -> { // on this thread, the interrupt could close the pipe
                        press(seed == 1 ? 'n' : 'q');
                        return null;
                    });
                    while (!Thread.interrupted()) {
                        LockSupport.park();
                    }
                    return PASS;
                }));
    }
}
