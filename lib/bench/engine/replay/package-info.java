/**
 * Replays single nodes of a finished run from its journal, so that they can record their stacks. {@link ReplayPlan}
 * chooses the nodes, and {@link StackReplay} runs them.
 *
 * <p>The bench replays up to five nodes of the failing run and records stack traces. Each gets its input from the
 * journal, so the size of the cluster does not matter. The stack of a message is used only if, up to that message, its
 * sender has received and sent the same messages in the same order as in the original run. Times are not compared,
 * because recording stacks can shift them. A run that passes without a warning is not replayed.
 *
 * <p>The replay is limited to a fixed amount of work, which takes less than a second. For messages and operations that
 * it does not reach, only their handlers are shown, and waiting threads are shown only for a node that is replayed to
 * the end.
 */
package bench.engine.replay;
