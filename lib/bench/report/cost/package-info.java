/**
 * Shows where the messages and the time of a run go. {@link Profiler} counts them in the journal, and {@link ValuePropagation}
 * follows the values of a set. Only a {@link Sample} comes from a replay.
 */
package bench.report.cost;
