/**
 * Tests a program again each time its file is saved.
 *
 * <p>{@code WatchLoop} is the event loop for saves, keys and test results. It drives one of two sessions:
 * {@code CourseSession} for the command {@code maelstrom watch}, which guides a learner through the levels, and
 * {@link bench.cli.watch.RerunSession} for the option {@code --watch}, which repeats one test. The tests themselves run
 * in a worker process, to which {@link bench.cli.watch.WatchRunner} sends them as jobs. The worker returns each result
 * as a page. A {@code CourseSession} keeps it in its {@code CourseState}, from which {@code SavePage} writes what both
 * views show.
 */
package bench.cli.watch;
