/**
 * Finds data races in Go nodes. {@link RaceSearch} runs a <i>race build</i>, which is the node compiled with Go's race
 * detector, and {@link RaceLog} parses the detector's reports.
 *
 * <p>In these runs, goroutines stall for up to 2 ms before locks, channel sends and replies, so that handlers overlap.
 * {@code sync.Pool} is disabled, because it would hide races (see race_hooks.go). A run ends after 600 messages, and
 * its history is not checked. A race with the handler of {@code init} is not reported.
 *
 * <p>A race on a map fails the test, because Go ends the process when such accesses coincide. It is only a warning in
 * two cases:
 *
 * <ul>
 * <li>One goroutine may have filled the map before it published the map through an unguarded variable.
 * <li>The race needs two clients per node, and the test has fewer. The last run has two clients per node, unless there
 *     are more than five nodes.
 * </ul>
 *
 * <p>To find out whether any other race does harm, {@code RaceCheck} builds the node once more, with a short stall at
 * each racing line, and repeats the randomized runs. An update such as {@code n++} stalls between its read and its
 * write. A stall needs a statement that begins on that line, in the user's files. A failure that is found in this way
 * is not remembered, because an edit moves the lines. At a level, the larger runs get these stalls, too, and so do the
 * lines of races that needed two clients.
 */
package bench.search.races;
