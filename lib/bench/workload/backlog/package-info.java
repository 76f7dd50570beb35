/**
 * What a node still lacks after the final reads of a test, for each kind of workload. Such a node may only lag, so the
 * bench goes on asking it. A {@link Backlog} supplies these requests, and the violation if the node never catches up.
 */
package bench.workload.backlog;
