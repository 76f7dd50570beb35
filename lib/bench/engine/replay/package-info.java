/**
 * Replays single nodes of a finished run from its journal, and records their stacks and their {@link Turn}s.
 * {@link ReplayPlan} chooses the nodes, and {@link StackReplay} runs them.
 *
 * <p>Each node gets its input from the journal, so the size of the cluster does not matter. What it records is used
 * only as long as it has received and sent the same messages in the same order as in the original run. Times are not
 * compared, because recording can shift them. A run that passes is replayed only for a sample of its profile.
 *
 * <p>The replay is limited to a fixed amount of work. That covers a shrunk run, and the start of a large one. Waiting
 * threads are shown only for a node that is replayed to the end. The plan estimates that work from the
 * messages. For nodes that do much more between their messages, a {@link ReplayBudget} counts it, and ends the replay.
 */
package bench.engine.replay;
