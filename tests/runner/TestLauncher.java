import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClasspathRoots;

import module java.base;
import org.junit.platform.engine.discovery.ClassNameFilter;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/**
 * Runs the tests that {@code tests/AllTests.java} has compiled: the short part, or those of the named classes,
 * methods and tags.
 *
 * <p>Several classes run at a time; the tests of a class run one by one.
 */
final class TestLauncher {

    /** A test that hangs must end some day, even if it reads from a pipe, which cannot be interrupted. */
    private static final Map<String, String> SETTINGS =
            Map.of(
                    "junit.jupiter.testclass.order.default", SolutionsFirst.class.getName(),
                    "junit.jupiter.execution.parallel.enabled", "true",
                    "junit.jupiter.execution.parallel.mode.default", "same_thread",
                    "junit.jupiter.execution.parallel.mode.classes.default", "concurrent",
                    "junit.jupiter.execution.parallel.config.executor-service", "WORKER_THREAD_POOL",
                    "junit.jupiter.execution.parallel.config.strategy", "fixed",
                    "junit.jupiter.execution.parallel.config.fixed.parallelism",
                            Integer.toString(TestProject.parallelism()),
                    "junit.jupiter.execution.timeout.default", "20 m",
                    "junit.jupiter.execution.timeout.thread.mode.default", "SEPARATE_THREAD");

    /** Longer than the slowest test takes on two slow cores. */
    private static final Duration MAX_SILENCE = Duration.ofMinutes(3);

    private static final String COMMAND = "lib/bin/jbang tests/AllTests.java";

    private static final int FAILED = 1;
    private static final int BAD_ARGUMENTS = 2;

    private final PrintStream out;
    private final boolean requiresTools;
    private final int uncompiledMethods;

    /** @param uncompiledMethods the number of slow test methods in classes that were not compiled */
    TestLauncher(PrintStream out, boolean requiresTools, int uncompiledMethods) {
        this.out = out;
        this.requiresTools = requiresTools;
        this.uncompiledMethods = uncompiledMethods;
    }

    /** @param arguments the names for a {@link TestSelection}, and perhaps {@code --verbose} */
    static void main(String... arguments) throws IOException {
        try {
            Stream.of(TestSwitch.values()).forEach(TestSwitch::isOn);
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.exit(BAD_ARGUMENTS);
        }
        Set<Path> jars =
                Stream.of(System.getProperty(TestPart.JARS_PROPERTY).split(File.pathSeparator))
                        .map(Path::of)
                        .collect(Collectors.toSet());
        LauncherDiscoveryRequestBuilder tests =
                LauncherDiscoveryRequestBuilder.request()
                        .selectors(selectClasspathRoots(jars))
                        .filters(ClassNameFilter.includeClassNamePatterns(".*Test"))
                        .configurationParameters(SETTINGS);
        Thread earlyEnd =
                new Thread(() -> {
                    IO.println("\n✗ The JVM has ended before all tests have run.");
                    Runtime.getRuntime().halt(FAILED);
                });
        Runtime.getRuntime().addShutdownHook(earlyEnd);
        int status =
                new TestLauncher(
                                System.out,
                                TestSwitch.REQUIRE_TOOLS.isOn(),
                                Integer.getInteger(TestPart.UNCOMPILED_PROPERTY, 0))
                        .run(
                                tests,
                                List.of(arguments),
                                new TestTimes(Path.of(System.getProperty(TestPart.TIMES_PROPERTY))));
        if (TestSwitch.REWRITE.isOn()) {
            IO.println("With REWRITE=1, expected results were written, not checked. Read the diff.");
        }
        Runtime.getRuntime().removeShutdownHook(earlyEnd);
        System.exit(status);
    }

    /** Runs the named ones among these tests, and returns the exit status. */
    int run(LauncherDiscoveryRequestBuilder tests, List<String> arguments, TestExecutionListener... listeners)
            throws IOException {
        List<String> names = arguments.stream().filter(argument -> !argument.equals(TestPart.VERBOSE)).toList();
        Launcher launcher = LauncherFactory.create();
        TestSelection selection = new TestSelection(new TestPart(TestProject.find(), names));
        TestPlan plan = launcher.discover(tests.filters(selection).build());
        if (!selection.unmatched().isEmpty()) {
            out.println("There is no test " + String.join(", ", selection.unmatched()));
            return BAD_ARGUMENTS;
        }
        SummaryGeneratingListener results = new SummaryGeneratingListener();
        SkippedTests skipped = new SkippedTests();
        TestExecutionListener progress =
                arguments.contains(TestPart.VERBOSE) ? new TestProgress(out) : new ClassProgress(out, plan);
        Stream.of(listeners).forEach(launcher::registerTestExecutionListeners);
        int status;
        try (UntaggedProcesses processes = new UntaggedProcesses()) {
            launcher.execute(plan, results, skipped, progress, processes, new SilenceWatchdog(out, MAX_SILENCE));
            status = summarize(results.getSummary(), skipped);
            if (!processes.isEmpty()) {
                processes.print(out);
                status = FAILED;
            }
        }
        if (names.isEmpty()) {
            out.printf(
                    "Left out: %d slow test methods. To run them: %s %s%n",
                    selection.leftOut() + uncompiledMethods, COMMAND, TestPart.SLOW);
        }
        return status;
    }

    private int summarize(TestExecutionSummary summary, SkippedTests skipped) {
        skipped.print(out);
        for (TestExecutionSummary.Failure failure : summary.getFailures()) {
            TestIdentifier test = failure.getTestIdentifier();
            out.println("\n" + TestProgress.failure(test, failure.getException()));
            test.getSource()
                    .map(TestSelection::name)
                    .ifPresent(name -> out.println("    Repeat: " + COMMAND + " " + name));
        }
        long passed = summary.getTestsSucceededCount();
        long failed = summary.getTotalFailureCount();
        out.println(
                "\n"
                        + passed
                        + " passed, "
                        + failed
                        + " failed"
                        + (skipped.count() == 0 ? "" : ", " + skipped.count() + " skipped"));
        if (requiresTools && skipped.isToolMissing()) {
            out.println("✗ With REQUIRE_TOOLS=1, no test may be skipped for a missing tool.");
            return FAILED;
        }
        if (passed + failed == 0) {
            out.println("✗ No test has run to its end.");
            return FAILED;
        }
        return failed == 0 ? 0 : FAILED;
    }
}
