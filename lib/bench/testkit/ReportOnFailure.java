package bench.testkit;

import module java.base;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.TestAbortedException;

/**
 * Writes the report of the cluster that a failed test has used last, and adds its path to the failure. The command
 * {@code maelstrom junit} registers this extension, and so do the jars of a workshop folder. Elsewhere, a test needs
 * {@code @ExtendWith(ReportOnFailure.class)}.
 */
public final class ReportOnFailure
        implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {

    /** It is inherited, because a test with a timeout may run on a thread of its own. */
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
            super(text, null, false, false);
        }
    }

    /** Called by JUnit. */
    public ReportOnFailure() {}

    static void noteUse(ClusterRun run) {
        LAST_USED.get().set(run);
    }

    @Override
    public void beforeAll(ExtensionContext tests) {
        beforeEach(tests);
    }

    @Override
    public void beforeEach(ExtensionContext test) {
        LAST_USED.set(new AtomicReference<>());
    }

    @Override
    public void afterEach(ExtensionContext test) throws IOException {
        Optional<ClusterRun> run = Optional.ofNullable(LAST_USED.get().getAndSet(null));
        Optional<Throwable> failure = test.getExecutionException().filter(e -> !(e instanceof TestAbortedException));
        if (run.isPresent() && failure.isPresent()) {
            addReport(test, run.get(), failure.get());
        } else if (run.isPresent() && test.getExecutionException().isEmpty()) {
            try {
                run.get().checkNodes(); // in case the test has not closed it
            } catch (AssertionError e) {
                addReport(test, run.get(), e);
                throw e;
            }
        }
    }

    private static void addReport(ExtensionContext test, ClusterRun run, Throwable failure) throws IOException {
        String reason = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
        failure.addSuppressed(new Details(run.report(test.getDisplayName() + " failed: " + reason)));
    }

    @Override
    public void afterAll(ExtensionContext tests) throws IOException {
        afterEach(tests);
    }
}
