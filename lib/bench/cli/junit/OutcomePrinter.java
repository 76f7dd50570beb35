package bench.cli.junit;

import module java.base;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Prints a line for each JUnit test, and for a failure its reason and its lines in the user's files. */
final class OutcomePrinter implements TestExecutionListener {

    private static final int INDENT = 4;
    /** Enough for a test and its helper methods. An endless recursion has a thousand. */
    private static final int MAX_FRAMES = 5;

    private final PrintStream out;
    private final Path classes;
    private int passed;
    private int failed;
    private int skipped;

    /** @param classes the folder of the user's compiled tests */
    OutcomePrinter(PrintStream out, Path classes) {
        this.out = out;
        this.classes = classes;
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        skipped++;
        out.println("- " + test.getDisplayName() + " was skipped: " + reason);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            failed++;
            out.println("✗ " + test.getDisplayName());
            result.getThrowable().ifPresent(this::printFailure);
        } else if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
            executionSkipped(test, result.getThrowable().map(Throwable::getMessage).orElse("aborted"));
        } else if (test.isTest()) {
            passed++;
            out.println("✓ " + test.getDisplayName());
        }
    }

    private void printFailure(Throwable failure) {
        boolean explainsItself = failure.getMessage() != null
                && (failure instanceof AssertionError || failure.getClass().getName().startsWith("bench."));
        out.print((explainsItself ? failure.getMessage() : failure.toString()).indent(INDENT));
        Stream.of(failure.getStackTrace()).filter(this::isInTests).limit(MAX_FRAMES).forEach(frame ->
                out.print(("at " + frame.getFileName() + ":" + frame.getLineNumber()).indent(INDENT)));
        Stream.concat(Stream.ofNullable(failure.getCause()), Stream.of(failure.getSuppressed()))
                .forEach(this::printFailure);
    }

    private boolean isInTests(StackTraceElement frame) {
        return Files.exists(classes.resolve(frame.getClassName().replace('.', '/') + ".class"));
    }

    void printTotals() {
        out.println(passed + " passed, " + failed + " failed" + (skipped == 0 ? "" : ", " + skipped + " skipped"));
    }

    boolean hasOutcomes() {
        return passed + failed + skipped > 0;
    }

    boolean hasFailures() {
        return failed > 0;
    }
}
