package bench.node.go;

import module java.base;
import bench.base.os.Children;
import bench.finding.Frame;
import bench.program.go.GoModules;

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
 *
 * <p>A traceback has a paragraph for each goroutine, in which each frame takes two lines:
 *
 * <pre>
 * goroutine 7 [running]:
 * main.spin(...)
 *     /home/ann/node/main.go:12 +0x1d
 * </pre>
 */
final class GoStackDump {

    /** A program prints its stacks within milliseconds of SIGQUIT, unless it handles that signal itself. */
    private static final Duration TRACEBACK_TIMEOUT = Duration.ofSeconds(5);

    /** Matches the paragraph of a running goroutine, except for goroutine 0, which is the runtime's own stack. */
    private static final Pattern RUNNING_GOROUTINE = Pattern.compile("(?m)^goroutine [1-9].*\\[running.*\n(?:.+\n)+");

    /** Matches a frame. The entry "created by" looks like one, but is the statement that started the goroutine. */
    private static final Pattern FRAME =
            Pattern.compile("(?m)^(?!created by )(?<function>.+)\n\t(?<file>.+):(?<line>\\d+)(?: |$)");

    /** Matches a frame in the runtime's assembly code, whose path shows where Go's standard library is. */
    private static final Pattern RUNTIME_ASSEMBLY = Pattern.compile("(?m)^\t(?<library>.*/)runtime/\\w+\\.s:\\d+");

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
            return runningFrames(traceback.get(TRACEBACK_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS));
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

    /**
     * Returns the frames of the running goroutine, innermost first, without those of Go's library and of other modules.
     * The list is empty if no goroutine is running.
     */
    private static List<Frame> runningFrames(String traceback) {
        Matcher goroutine = RUNNING_GOROUTINE.matcher(traceback);
        if (!goroutine.find()) {
            return List.of();
        }

        Optional<String> library = findLibrary(traceback);
        return FRAME.matcher(goroutine.group())
                .results()
                .filter(frame -> isUserCode(frame.group("function"), frame.group("file"), library))
                .map(frame -> new Frame(frame.group("file"), Integer.parseInt(frame.group("line"))))
                .toList();
    }

    /** Returns the folder {@code src} of Go; empty if the program was built with {@code -trimpath}. */
    private static Optional<String> findLibrary(String traceback) {
        Matcher frame = RUNTIME_ASSEMBLY.matcher(traceback);
        return frame.find() ? Optional.of(frame.group("library")) : Optional.empty();
    }

    private static boolean isUserCode(String function, String file, Optional<String> library) {
        if (!file.endsWith(".go")) {
            return false;
        }
        if (function.startsWith("main.")) {
            return true;
        }
        if (library.isEmpty()) {
            return false; // without full paths, the user's other packages look like any dependency
        }
        return !file.startsWith(library.get()) && !GoModules.isDependency(file);
    }
}
