import module java.base;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Measures how long each test method takes, with all its cases, and writes that to a file, the slowest first. What a
 * class does outside its methods, as in {@code @BeforeAll}, has a line with the name of the class.
 *
 * <p>The times are elapsed times, while other classes run on the same cores.
 */
final class TestTimes implements TestExecutionListener {

    private static final double NANOS_PER_SECOND = 1e9;

    private final Path file;
    private final Map<TestIdentifier, Long> startNanos = new HashMap<>();
    private final Map<String, Long> nanosByName = new HashMap<>();
    private TestPlan plan;

    TestTimes(Path file) {
        this.file = file;
    }

    @Override
    public void testPlanExecutionStarted(TestPlan started) {
        plan = started;
    }

    @Override
    public synchronized void executionStarted(TestIdentifier test) {
        startNanos.put(test, System.nanoTime());
    }

    /** Gives a test or container its time, and takes that from its parent, so that no time counts twice. */
    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        long nanos = System.nanoTime() - startNanos.remove(test);
        add(test, nanos);
        plan.getParent(test).ifPresent(parent -> add(parent, -nanos));
    }

    private void add(TestIdentifier test, long nanos) {
        test.getSource()
                .filter(source -> source instanceof MethodSource || source instanceof ClassSource)
                .ifPresent(source -> nanosByName.merge(TestSelection.name(source), nanos, Long::sum));
    }

    @Override
    public synchronized void testPlanExecutionFinished(TestPlan finished) {
        List<String> lines =
                nanosByName.entrySet().stream()
                        .filter(entry -> entry.getValue() >= 0) // a class whose methods run at once has no own time
                        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                        .map(entry -> format(entry.getValue(), entry.getKey()))
                        .toList();
        try {
            Files.createDirectories(file.getParent());
            Files.write(file, lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String format(long nanos, String name) {
        return String.format(Locale.ROOT, "%7.2f s  %s", nanos / NANOS_PER_SECOND, name);
    }
}
