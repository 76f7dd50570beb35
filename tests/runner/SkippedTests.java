import module java.base;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/** Collects the skipped tests, and prints them grouped by the missing tool or other reason. */
final class SkippedTests implements TestExecutionListener {

    private record Skip(String reason, String testClass) {}

    private final Queue<Skip> forTools = new ConcurrentLinkedQueue<>();
    private final Queue<Skip> others = new ConcurrentLinkedQueue<>();
    private TestPlan plan;

    int count() {
        return forTools.size() + others.size();
    }

    boolean isToolMissing() {
        return !forTools.isEmpty();
    }

    @Override
    public void testPlanExecutionStarted(TestPlan started) {
        plan = started;
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        others.addAll(skips(test, reason));
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
            Throwable cause = result.getThrowable().orElseThrow();
            (cause instanceof MissingTool ? forTools : others).addAll(skips(test, String.valueOf(cause.getMessage())));
        }
    }

    /** If a class is skipped, JUnit says nothing of its tests. */
    private List<Skip> skips(TestIdentifier test, String reason) {
        return Stream.concat(Stream.of(test), plan.getDescendants(test).stream())
                .filter(each -> plan.getChildren(each).isEmpty())
                .map(each -> new Skip(reason, each.getSource().map(TestSelection::className).orElse("")))
                .toList();
    }

    void print(PrintStream out) {
        print(out, "Skipped, because a tool is missing:", forTools);
        print(out, "Skipped for other reasons:", others);
    }

    private static void print(PrintStream out, String heading, Collection<Skip> skips) {
        if (skips.isEmpty()) {
            return;
        }
        out.println("\n" + heading);
        Map<String, List<String>> classesByReason =
                skips.stream()
                        .collect(
                                Collectors.groupingBy(
                                        Skip::reason,
                                        TreeMap::new,
                                        Collectors.mapping(Skip::testClass, Collectors.toList())));
        classesByReason.forEach((reason, classes) ->
                out.printf("  %s: %d in %s%n", reason, classes.size(), String.join(", ", new TreeSet<>(classes))));
    }
}
