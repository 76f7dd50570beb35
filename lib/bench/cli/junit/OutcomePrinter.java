package bench.cli.junit;

import module java.base;
import bench.report.explain.trace.print.LastScreen;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Prints the outcomes of a user's JUnit tests: a line for each test, and the totals. A failing test also gets its
 * message, and the stack frames that are in the user's own files.
 */
final class OutcomePrinter implements TestExecutionListener {

    /** The columns by which the details of a failure are indented. */
    private static final int INDENT = 4;

    /** Enough frames for a test and its helper methods. An endless recursion would print a thousand. */
    private static final int MAX_FRAMES = 5;

    /**
     * How many outcomes fit on the screen below a failure, however long that failure is. A failure is not repeated if
     * only this many outcomes have followed it.
     */
    private static final int SPARE_ROWS = 3;

    private final PrintStream out;
    private final Path testClasses;
    private int passed;
    private int failed;
    private int skipped;

    /** The text that was printed for the most recent failure. */
    private String lastFailure = "";

    private int outcomesSinceLastFailure;

    /** @param testClasses the folder of the user's compiled tests */
    OutcomePrinter(PrintStream out, Path testClasses) {
        this.out = out;
        this.testClasses = testClasses;
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        skipped++;
        outcomesSinceLastFailure++;
        out.println("- " + test.getDisplayName() + " was skipped: " + reason);
    }

    /**
     * Prints and counts the outcome of a test. JUnit also calls this method for containers, such as test classes. A
     * container is printed only if it did not succeed.
     */
    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            failed++;
            lastFailure = "✗ " + test.getDisplayName() + "\n" + result.getThrowable().map(this::describe).orElse("");
            outcomesSinceLastFailure = 0;
            out.print(lastFailure);
        } else if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
            executionSkipped(test, result.getThrowable().map(Throwable::getMessage).orElse("aborted"));
        } else if (test.isTest()) {
            passed++;
            outcomesSinceLastFailure++;
            out.println("✓ " + test.getDisplayName());
        }
    }

    /** Returns the message and the user's frames of an exception, of its cause, and of its suppressed exceptions. */
    private String describe(Throwable failure) {
        StringBuilder text = new StringBuilder(headline(failure).indent(INDENT));

        List<StackTraceElement> frames =
                Stream.of(failure.getStackTrace()).filter(this::isInUsersFiles).limit(MAX_FRAMES).toList();
        for (StackTraceElement frame : frames) {
            String place = "at " + frame.getFileName() + ":" + frame.getLineNumber();
            text.append(place.indent(INDENT));
        }

        if (failure.getCause() != null) {
            text.append(describe(failure.getCause()));
        }
        for (Throwable suppressed : failure.getSuppressed()) {
            text.append(describe(suppressed));
        }
        return text.toString();
    }

    /** Returns the class and the message of an exception. The class is left out if the message explains itself. */
    private static String headline(Throwable failure) {
        boolean isFromBench = failure.getClass().getName().startsWith("bench.");
        boolean explainsItself = failure.getMessage() != null && (failure instanceof AssertionError || isFromBench);
        return explainsItself ? failure.getMessage() : failure.toString();
    }

    private boolean isInUsersFiles(StackTraceElement frame) {
        return Files.exists(testClasses.resolve(frame.getClassName().replace('.', '/') + ".class"));
    }

    /** Prints the totals. Before them, repeats the last failure if later tests have pushed it off the screen. */
    void printTotals() {
        if (failed > 0 && hasLastFailureScrolledAway()) {
            out.print("\n" + lastFailure);
        }
        out.println(passed + " passed, " + failed + " failed" + (skipped == 0 ? "" : ", " + skipped + " skipped"));
    }

    private boolean hasLastFailureScrolledAway() {
        long rows = lastFailure.lines().count() + outcomesSinceLastFailure;
        return outcomesSinceLastFailure > SPARE_ROWS && rows > LastScreen.ROWS + SPARE_ROWS;
    }

    boolean hasOutcomes() {
        return passed + failed + skipped > 0;
    }

    boolean hasFailures() {
        return failed > 0;
    }
}
