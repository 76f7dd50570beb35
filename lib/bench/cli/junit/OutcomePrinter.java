package bench.cli.junit;

import module java.base;
import bench.report.explain.trace.print.LastScreen;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Prints a line for each JUnit test, and for a failure its reason and its lines in the user's files. */
final class OutcomePrinter implements TestExecutionListener {

    private static final int INDENT = 4;

    /** Enough for a test and its helper methods. An endless recursion has a thousand. */
    private static final int MAX_FRAMES = 5;

    /** A long failure leaves room for this many lines, besides its report and the totals. */
    private static final int FEW_OUTCOMES = 3;

    private final PrintStream out;
    private final Path classes;
    private int passed;
    private int failed;
    private int skipped;

    /** What was printed for the last failure, and how many other outcomes have followed it. */
    private String lastFailure = "";

    private int laterOutcomes;

    /** @param classes the folder of the user's compiled tests */
    OutcomePrinter(PrintStream out, Path classes) {
        this.out = out;
        this.classes = classes;
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        skipped++;
        laterOutcomes++;
        out.println("- " + test.getDisplayName() + " was skipped: " + reason);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            failed++;
            lastFailure = "✗ " + test.getDisplayName() + "\n" + result.getThrowable().map(this::describe).orElse("");
            laterOutcomes = 0;
            out.print(lastFailure);
        } else if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
            executionSkipped(test, result.getThrowable().map(Throwable::getMessage).orElse("aborted"));
        } else if (test.isTest()) {
            passed++;
            laterOutcomes++;
            out.println("✓ " + test.getDisplayName());
        }
    }

    private String describe(Throwable failure) {
        boolean explainsItself =
                failure.getMessage() != null
                        && (failure instanceof AssertionError || failure.getClass().getName().startsWith("bench."));
        StringBuilder text =
                new StringBuilder((explainsItself ? failure.getMessage() : failure.toString()).indent(INDENT));
        Stream.of(failure.getStackTrace())
                .filter(this::isInTests)
                .limit(MAX_FRAMES)
                .forEach(frame ->
                        text.append(("at " + frame.getFileName() + ":" + frame.getLineNumber()).indent(INDENT)));
        Stream.concat(Stream.ofNullable(failure.getCause()), Stream.of(failure.getSuppressed()))
                .map(this::describe)
                .forEach(text::append);
        return text.toString();
    }

    private boolean isInTests(StackTraceElement frame) {
        return Files.exists(classes.resolve(frame.getClassName().replace('.', '/') + ".class"));
    }

    /** Ends with the last failure again, if the tests after it have pushed it off the screen. */
    void printTotals() {
        if (failed > 0
                && laterOutcomes > FEW_OUTCOMES
                && lastFailure.lines().count() + laterOutcomes > LastScreen.ROWS + FEW_OUTCOMES) {
            out.print("\n" + lastFailure);
        }
        out.println(passed + " passed, " + failed + " failed" + (skipped == 0 ? "" : ", " + skipped + " skipped"));
    }

    boolean hasOutcomes() {
        return passed + failed + skipped > 0;
    }

    boolean hasFailures() {
        return failed > 0;
    }
}
