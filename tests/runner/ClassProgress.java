import module java.base;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestExecutionResult.Status;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/** Prints one line for each test class as it ends, such as {@code [ 7/180] ✓ HelperTest: 41 passed (1.2 s)}. */
final class ClassProgress implements TestExecutionListener {

    private final PrintStream out;
    private final TestPlan plan;
    private final Set<TestIdentifier> classes = new HashSet<>();
    private final Map<TestIdentifier, Long> startedNanos = new HashMap<>();

    /** Has every test that has ended, and each class or method that has failed or was skipped as a whole. */
    private final Map<TestIdentifier, Status> results = new HashMap<>();

    private int endedClasses;

    ClassProgress(PrintStream out, TestPlan plan) {
        this.out = out;
        this.plan = plan;
        plan.getRoots().forEach(engine -> classes.addAll(plan.getChildren(engine)));
    }

    @Override
    public synchronized void executionStarted(TestIdentifier test) {
        startedNanos.put(test, System.nanoTime());
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        executionStarted(test);
        executionFinished(test, TestExecutionResult.aborted(null));
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (test.isTest() || result.getStatus() != Status.SUCCESSFUL) {
            results.put(test, result.getStatus());
        }
        if (classes.contains(test)) {
            endedClasses++;
            print(test);
        }
    }

    private void print(TestIdentifier type) {
        List<Status> statuses =
                Stream.concat(Stream.of(type), plan.getDescendants(type).stream())
                        .filter(results::containsKey)
                        .map(results::get)
                        .toList();
        int passed = Collections.frequency(statuses, Status.SUCCESSFUL);
        int failed = Collections.frequency(statuses, Status.FAILED);
        int skipped = Collections.frequency(statuses, Status.ABORTED);
        String mark = failed > 0 ? "✗" : passed > 0 ? "✓" : "–";
        String counts =
                passed
                        + " passed"
                        + (failed == 0 ? "" : ", " + failed + " failed")
                        + (skipped == 0 ? "" : ", " + skipped + " skipped");
        int digits = String.valueOf(classes.size()).length();
        out.println(
                String.format(
                        Locale.ROOT,
                        "[%" + digits + "d/%d] %s %s: %s (%.1f s)",
                        endedClasses,
                        classes.size(),
                        mark,
                        type.getDisplayName(),
                        counts,
                        (System.nanoTime() - startedNanos.get(type)) / 1e9));
    }
}
