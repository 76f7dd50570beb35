package bench.node.go;

import module java.base;
import bench.base.os.Children;
import bench.finding.Frame;

/**
 * Gets the stack of a stuck Go program by sending it SIGQUIT, on which Go prints a traceback to stderr and exits.
 *
 * <p>Two threads work together, in this order:
 *
 * <ol>
 *   <li>The watchdog's thread calls {@link #quitAndReadStack}, which sends the signal and blocks.
 *   <li>The simulator's thread, which is waiting for the end of the program's turn, passes all further stderr to
 *       {@link #append}. When the program exits, it calls {@link #completeAndAwaitKill}.
 *   <li>The watchdog's call returns the stack. The bench reports the node, kills it, and calls {@link #noteKilled}.
 * </ol>
 */
final class GoStackDump {

    /** A program prints its stacks within milliseconds of SIGQUIT, unless it handles that signal itself. */
    private static final Duration TRACEBACK_TIMEOUT = Duration.ofSeconds(5);

    private volatile boolean isRequested;

    /** What the program has printed to stderr since the request. Only the simulator's thread uses it. */
    private final ByteArrayOutputStream stderr = new ByteArrayOutputStream();

    private final CompletableFuture<String> traceback = new CompletableFuture<>();
    private final CountDownLatch killed = new CountDownLatch(1);

    /** Makes a program quit, and returns the frames that it was running; empty if it prints no traceback in time. */
    List<Frame> quitAndReadStack(long pid) throws InterruptedException {
        isRequested = true;
        try {
            Children.signal("QUIT", pid);
            return GoTraceback.runningFrames(traceback.get(TRACEBACK_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS));
        } catch (IOException | ExecutionException | TimeoutException e) {
            return List.of(); // the failure is then reported without a line
        }
    }

    boolean isRequested() {
        return isRequested;
    }

    void append(byte[] bytes, int length) {
        stderr.write(bytes, 0, length);
    }

    /**
     * Hands the traceback to {@link #quitAndReadStack}, and blocks until the node is killed. The bench has caused the
     * program's exit, so the simulator must not go on to report it as a crash.
     */
    void completeAndAwaitKill() throws InterruptedException {
        traceback.complete(stderr.toString(StandardCharsets.UTF_8));
        killed.await();
    }

    void noteKilled() {
        killed.countDown();
    }
}
