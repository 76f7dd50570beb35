import module java.base;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Prints one line for each test as it ends, with the reason if it failed and the time if it was long. */
final class TestProgress implements TestExecutionListener {

    private static final long LONG_NANOS = 5_000_000_000L;
    private static final int LONGEST_NAME = 110;

    private final PrintStream out;
    private final Map<String, Long> startedNanos = new ConcurrentHashMap<>();

    TestProgress(PrintStream out) {
        this.out = out;
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        startedNanos.put(test.getUniqueId(), System.nanoTime());
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        printSkipped(test);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        switch (result.getStatus()) {
            case SUCCESSFUL -> {
                if (test.isTest()) {
                    long nanos = System.nanoTime() - startedNanos.get(test.getUniqueId());
                    out.println(
                            "✓ " + name(test) + (nanos < LONG_NANOS ? "" : " (%d s)".formatted(nanos / 1_000_000_000)));
                }
            }
            case FAILED -> out.println(failure(test, result.getThrowable().orElseThrow()));
            case ABORTED -> printSkipped(test);
        }
    }

    private void printSkipped(TestIdentifier test) {
        out.println("– " + name(test) + " (skipped)"); // SkippedTests has the reasons
    }

    static String failure(TestIdentifier test, Throwable cause) {
        return "✗ " + name(test) + "\n" + FailureText.of(cause).indent(4).stripTrailing();
    }

    /** Class, method and arguments, as far as they fit into a line. */
    static String name(TestIdentifier test) {
        String arguments = test.getDisplayName().replaceAll("\\s+|(\\\\n)+", " ");
        String name =
                switch (test.getSource().orElse(null)) {
                    case MethodSource method when arguments.startsWith("[") ->
                            method.getClassName() + ": " + method.getMethodName() + " " + arguments;
                    case MethodSource method -> method.getClassName() + ": " + arguments;
                    case null, default -> arguments;
                };
        return name.length() <= LONGEST_NAME ? name : name.substring(0, LONGEST_NAME - 1) + "…";
    }
}
