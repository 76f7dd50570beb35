import module java.base;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestTag;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Finds the tests that start a process, although they lack the tag {@code real}. A process costs time, and brings the
 * machine's speed and scheduling into a test, so none should be started by accident.
 *
 * <p>The JDK logs each start of a process on the thread that starts it. That thread belongs to the test that has
 * created it.
 */
final class UntaggedProcesses implements TestExecutionListener, AutoCloseable {

    /** Holds the logger, which the JDK would otherwise forget, together with its level. */
    private static final Logger STARTS = Logger.getLogger(ProcessBuilder.class.getName());

    /** The tests and containers that the current thread works for, the innermost last. */
    private static final InheritableThreadLocal<List<TestIdentifier>> OWNERS =
            new InheritableThreadLocal<>() {
                @Override
                protected List<TestIdentifier> initialValue() {
                    return List.of();
                }
            };

    private final Set<TestIdentifier> running = ConcurrentHashMap.newKeySet();
    private final SortedMap<String, String> firstCommandByTest = new ConcurrentSkipListMap<>();

    private final Handler handler =
            new Handler() {
                @Override
                public void publish(LogRecord start) {
                    noteStart(start.getMessage());
                }

                @Override
                public void flush() {}

                @Override
                public void close() {}
            };

    UntaggedProcesses() {
        STARTS.setLevel(Level.ALL);
        STARTS.setUseParentHandlers(false);
        STARTS.addHandler(handler);
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        running.add(test);
        OWNERS.set(Stream.concat(OWNERS.get().stream(), Stream.of(test)).toList());
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        running.remove(test);
        OWNERS.set(OWNERS.get().stream().filter(owner -> !owner.equals(test)).toList());
    }

    private void noteStart(String description) {
        if (OWNERS.get().isEmpty()) {
            return;
        }
        TestIdentifier test = OWNERS.get().getLast();
        boolean isTagged = test.getTags().contains(TestTag.create(TestPart.REAL));
        if (running.contains(test) && !isTagged && !isSharedWork()) {
            String command = description.replaceFirst("(?s).*?cmd: ", "").lines().findFirst().orElse("");
            test.getSource().ifPresent(source -> firstCommandByTest.putIfAbsent(TestSelection.name(source), command));
        }
    }

    /**
     * Whether the current thread builds a program or initializes a class. The result is kept for all tests, so it is
     * chance which of them starts the process.
     */
    private static boolean isSharedWork() {
        return Stream.of(Thread.currentThread().getStackTrace())
                .anyMatch(frame ->
                        frame.getClassName().startsWith("bench.program.") || frame.getMethodName().equals("<clinit>"));
    }

    boolean isEmpty() {
        return firstCommandByTest.isEmpty();
    }

    void print(PrintStream out) {
        out.printf("✗ These tests start a process. Avoid that, or add @Tag(\"%s\"):%n", TestPart.REAL);
        firstCommandByTest.forEach((test, command) -> out.printf("  %s: %.200s%n", test, command));
    }

    @Override
    public void close() {
        STARTS.removeHandler(handler);
    }
}
