/**
 * Runs a test without the command line: {@link TestService} turns a {@link TestSpec} into a {@link TestResult}, and
 * reports its progress as {@link TestEvent}s. This package holds that entry point, the data that goes in and out, and
 * the {@link FailureMemory}, which saves failing runs for the next test.
 *
 * <p>The steps of a test hand on one {@link TestState}, and the last state is all that is needed to print the test. The
 * <i>deciding run</i> is the {@link ShownRun} on which the verdict is based. It knows which part of the test made it.
 *
 * <p>A test is a sequence of steps, such as the quiet run (one request at a time, without faults), the official run
 * (with the test's own options) and the search (randomized runs). Two subpackages deal with them:
 *
 * <ul>
 *   <li>{@code plan} decides which steps a test takes, in which order, and on which engine.
 *   <li>{@code steps} carries the steps out: it makes the runs, shrinks a failing run, and stores the reports.
 * </ul>
 */
package bench.verify;
