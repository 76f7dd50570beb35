/**
 * Replays single nodes of a finished run from its journal, to find the source lines behind a failure. The replay
 * records the stack of each message that a node sends, and each {@link Turn}: what a task did between waking up and
 * waiting again. A {@link ReplayPlan} orders the nodes by importance, {@link StackReplay} runs one after the other, and
 * {@link RecordedStacks} holds the results. A run that passes is replayed only to sample its profile.
 *
 * <p>Each node gets its input from the journal, so the size of the cluster does not matter. What a node records is used
 * only as long as the node has received and sent the same messages, in the same order, as in the original run. Times
 * are not compared, because recording can shift them.
 *
 * <p>A {@link ReplayBudget} counts the work. When it is used up, the replay ends, and keeps what it has recorded. So a
 * large run may lack the lines of its late steps and of its less important nodes.
 */
package bench.engine.replay;
