/**
 * Replays single nodes of a finished run from its journal, so that they can record their stacks. {@link ReplayPlan}
 * chooses the nodes, and {@link StackReplay} runs them.
 */
package bench.engine.replay;
