/**
 * Records the stacks of programs that run with the preloaded library. A {@link StackHook} is loaded only in the replay
 * of a failure, so it has no effect on other runs.
 */
package bench.node.preload.hook;
