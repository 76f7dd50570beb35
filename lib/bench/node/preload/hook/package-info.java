/**
 * Records the stacks of nodes that run as processes with the preloaded library, so that a failure can be explained with
 * lines of the user's source.
 *
 * <p>A {@link StackHook} loads a little code into the node's process. There is one for Python, one for Node.js and one
 * for compiled programs. A hook is loaded only in the replay of a failure, so it has no effect on other runs.
 */
package bench.node.preload.hook;
