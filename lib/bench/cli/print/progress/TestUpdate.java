package bench.cli.print.progress;

import module java.base;
import bench.cli.print.Page;
import bench.search.pool.WorkerMessage;

/**
 * What the user is told while a test runs. Updates are plain data, so the worker process of a watch session can send
 * them to the process that owns the terminal.
 */
public sealed interface TestUpdate extends WorkerMessage.Update {

    /**
     * The status line, which replaces the one before it.
     *
     * @param verdictSoFar begins the line, as in {@code "the official test passes; "}. It may be empty
     * @param activity     what the test is doing; empty between two pieces of work
     */
    record StatusText(String verdictSoFar, String activity) implements TestUpdate {}

    /** Lines that do not wait for the end of the test, and stay in the output, such as a fallback. */
    record Notice(Page page) implements TestUpdate {}

    /** The headline of a failure and its command, which are shown while the failure is being shrunk. */
    record FailureFound(Page page) implements TestUpdate {}

    /**
     * An exceeded limit that is known long before the test ends. The result of the test replaces it.
     *
     * @param line what a console prints, which cannot take anything back; empty if it is to print nothing
     * @param page what a screen shows in place of the result
     */
    record EarlyFailure(Optional<String> line, Page page) implements TestUpdate {}
}
