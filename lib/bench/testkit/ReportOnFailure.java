package bench.testkit;

import module java.base;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.TestAbortedException;

/**
 * A JUnit extension that explains failed tests. It writes a report on the {@link Cluster} that the test used last, and
 * adds a trace and the report's path to the failure.
 *
 * <p>The command {@code maelstrom junit} registers this extension, and so do the jars of a workshop folder. Elsewhere,
 * a test needs {@code @ExtendWith(ReportOnFailure.class)}.
 */
public final class ReportOnFailure
        implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {

    /**
     * The run of the cluster that the current test used last, or null. A test with a timeout may run on a thread of its
     * own. That thread inherits the reference, so JUnit's thread sees what the test stores there.
     */
    private static final ThreadLocal<AtomicReference<ClusterRun>> LAST_USED =
            new InheritableThreadLocal<>() {
                @Override
                protected AtomicReference<ClusterRun> initialValue() {
                    return new AtomicReference<>();
                }
            };

    /** Text that launchers print with the failure, as a suppressed exception without a stack trace. */
    private static final class Details extends Exception {
        Details(String text) {
            super(text, /* cause= */ null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
        }
    }

    /** Called by JUnit. */
    public ReportOnFailure() {}

    /** Makes this run the one to report if the current test fails. */
    static void noteUse(ClusterRun run) {
        LAST_USED.get().set(run);
    }

    // The callbacks for a whole test class cover the clusters of its @BeforeAll and @AfterAll methods.

    @Override
    public void beforeAll(ExtensionContext testClass) {
        beforeEach(testClass);
    }

    @Override
    public void afterAll(ExtensionContext testClass) throws IOException {
        afterEach(testClass);
    }

    @Override
    public void beforeEach(ExtensionContext test) {
        LAST_USED.set(new AtomicReference<>());
    }

    @Override
    public void afterEach(ExtensionContext test) throws IOException {
        ClusterRun run = LAST_USED.get().getAndSet(null);
        if (run == null) {
            return;
        }

        Optional<Throwable> thrown = test.getExecutionException();
        if (thrown.isEmpty()) {
            checkNodes(test, run);
        } else if (!(thrown.get() instanceof TestAbortedException)) {
            addReport(test, run, thrown.get());
        }
    }

    /** Fails a passing test if an {@code assert} in a node has failed. The test may never have closed its cluster. */
    private static void checkNodes(ExtensionContext test, ClusterRun run) throws IOException {
        try {
            run.checkNodes();
        } catch (AssertionError e) {
            addReport(test, run, e);
            throw e;
        }
    }

    private static void addReport(ExtensionContext test, ClusterRun run, Throwable failure) throws IOException {
        String reason = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
        String report = run.report(test.getDisplayName() + " failed: " + reason);
        failure.addSuppressed(new Details(report));
    }
}
