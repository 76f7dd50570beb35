/**
 * From a finding to its trace, in the same way for every workload and language. {@code Tracer} runs the first four of
 * these phases, whose result is a {@code Trace}. That is stored with the run, and the report draws it.
 *
 * <ol>
 * <li>{@code timeline} orders the events of the journal, and the turns of a replay.
 * <li>{@code choose} takes the events that bear on the proof.
 * <li>{@code fold} makes steps of them, and ranks these.
 * <li>{@code describe} gives each step its text and its source lines.
 * <li>{@code print} lays a trace out as text.
 * </ol>
 *
 * <p>These packages are closed to new heuristics: a single bug gets none of its own. If a trace misses a cause, let the
 * checker name more of its proof, or let the shrinker remove more of the run.
 */
package bench.report.explain.trace;
