/**
 * Shows where the messages and the time of a run go.
 *
 * <p>{@link Profiler} counts the messages in the journal, and makes a {@link Profile}. {@link ValuePropagation} follows
 * each value of a set workload, such as broadcast, from node to node. Both need only the journal. Source lines come
 * from a {@link Sample}, which takes a replay of a part of the run.
 */
package bench.report.cost;
