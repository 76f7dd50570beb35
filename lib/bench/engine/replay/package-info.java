/**
 * Replays single nodes of a finished run from its journal, to find the source lines behind a failure. The replay
 * records the stack of each message that a node sends, and each {@link Turn}: what a task did between waking up and
 * waiting again. A {@link StepPlanner} chooses the nodes and steps of a {@link ReplayPlan}, {@link StackReplay} runs
 * them, and {@link RecordedStacks} holds the results. A run that passes is replayed only to sample its profile.
 *
 * <p>Each node gets its input from the journal, so the size of the cluster does not matter. What a node records is used
 * only as long as the node has received and sent the same messages, in the same order, as in the original run. Times
 * are not compared, because recording can shift them.
 *
 * <p>A replay is limited to a fixed amount of work, which covers a shrunk run, or the start of a large run. Waiting
 * threads are shown only for a node that is replayed to the end. The plan estimates the work from the messages. Some
 * nodes compute much more between their messages, so a {@link ReplayBudget} also counts the actual work, and ends the
 * replay when that is too much.
 */
package bench.engine.replay;
