/**
 * The first phase of making a trace: what has happened in a run, as one list of entries.
 *
 * <p>An entry is placed where it took effect, so a message is placed where it arrived or was lost.
 * {@code Timeline} joins the index of a run with its text, and {@code TurnEntries} adds what only a replay
 * shows, such as timers and waits. Whether an entry matters for a finding is decided later, in the package
 * {@code choose}.
 */
package bench.report.explain.trace.timeline;
