import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClasspathRoots;

import module java.base;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.discovery.ClassNameFilter;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/**
 * Runs the tests that {@code tests/AllTests.java} has compiled: all, or those of the named classes and tags.
 *
 * <p>Four classes run at a time, because half of them mostly wait for processes; the tests of a class run one by one.
 * A class that takes more than half a minute has the annotation {@code @Order(1)}: it begins first, so that it does not
 * run alone at the end.
 */
final class TestLauncher {

    /** A test that hangs must end some day, even if it reads from a pipe, which cannot be interrupted. */
    private static final Map<String, String> SETTINGS = Map.of(
            "junit.jupiter.testclass.order.default", "org.junit.jupiter.api.ClassOrderer$OrderAnnotation",
            "junit.jupiter.execution.parallel.enabled", "true",
            "junit.jupiter.execution.parallel.mode.default", "same_thread",
            "junit.jupiter.execution.parallel.mode.classes.default", "concurrent",
            "junit.jupiter.execution.parallel.config.executor-service", "WORKER_THREAD_POOL",
            "junit.jupiter.execution.parallel.config.strategy", "fixed",
            "junit.jupiter.execution.parallel.config.fixed.parallelism", "4",
            "junit.jupiter.execution.timeout.default", "20 m",
            "junit.jupiter.execution.timeout.thread.mode.default", "SEPARATE_THREAD");

    private TestLauncher() {
    }

    /** @param names of classes and tags; none for all tests */
    static void main(String... names) {
        Locale.setDefault(Locale.ROOT); // as in the bench, whose commands run in this JVM
        Path jar = Path.of(TestLauncher.class.getProtectionDomain().getCodeSource().getLocation().getPath());
        LauncherDiscoveryRequest request = LauncherDiscoveryRequestBuilder.request()
                .selectors(selectClasspathRoots(Set.of(jar)))
                .filters(ClassNameFilter.includeClassNamePatterns(".*Test"), chosen(List.of(names)))
                .configurationParameters(SETTINGS)
                .build();
        Thread earlyEnd = new Thread(() -> {
            IO.println("\n✗ A test has ended the JVM: not all of them have run.");
            Runtime.getRuntime().halt(1);
        });
        Runtime.getRuntime().addShutdownHook(earlyEnd);
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        TestProgress progress = new TestProgress();
        LauncherFactory.create().execute(request, listener, progress);
        TestExecutionSummary summary = listener.getSummary();
        summary.getFailures().forEach(failure -> {
            IO.println("\n✗ " + TestProgress.name(failure.getTestIdentifier()));
            IO.println(FailureText.of(failure.getException()));
        });
        List<String> skipped = progress.skipped();
        if (!skipped.isEmpty()) {
            IO.println("\nSkipped:\n" + String.join("\n", skipped));
        }
        IO.println("\n" + summary.getTestsSucceededCount() + " passed, " + summary.getTotalFailureCount() + " failed"
                + (skipped.isEmpty() ? "" : ", " + skipped.size() + " skipped"));
        Runtime.getRuntime().removeShutdownHook(earlyEnd);
        System.exit(summary.getTotalFailureCount() == 0 && summary.getTestsFoundCount() > 0 ? 0 : 1);
    }

    private static PostDiscoveryFilter chosen(List<String> names) {
        return test -> FilterResult.includedIf(names.isEmpty() || names.contains(className(test))
                || test.getTags().stream().map(TestTag::getName).anyMatch(names::contains));
    }

    /** The class of the file that a test is in. */
    private static String className(TestDescriptor test) {
        return switch (test.getSource().orElse(null)) {
            case ClassSource source -> source.getClassName().replaceFirst("\\$.*", "");
            case MethodSource source -> source.getClassName().replaceFirst("\\$.*", "");
            case null, default -> "";
        };
    }
}
