/**
 * Makes and prints the trace of a finding: the numbered steps that show how the run came to fail. This works in the
 * same way for every workload and language.
 *
 * <p>Each phase has a subpackage. {@code Tracer} runs the first four, whose result is a {@code Trace}. The trace is
 * stored with the run, and the HTML report draws it.
 *
 * <ol>
 * <li>{@code timeline} puts the events of the journal, and what a replay has recorded, into one order.
 * <li>{@code choose} selects the events by their distance to the proof: what the checker has named as evidence.
 * <li>{@code fold} groups these events into steps, of which the nearest are kept.
 * <li>{@code describe} gives each step its text and its source lines.
 * <li>{@code print} lays a trace out as text.
 * </ol>
 *
 * <p>{@link bench.engine.replay.Turn} defines the terms <i>task</i> and <i>turn</i>. Turns are not in the journal; only
 * a replay records them.
 *
 * <p>Do not add a heuristic to these packages for the sake of a single bug. If a trace misses a cause, let the checker
 * name more of its proof, or let the shrinker remove more of the run.
 */
package bench.report.explain.trace;
