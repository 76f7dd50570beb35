/**
 * The types by which a node reports where in its source code it sends a message, waits, or stalls. The explanation of a
 * failure is made from these reports.
 *
 * <p>Recording stacks is slow, so it is done only in the replay of a failure. The node's {@link bench.node.NodeContext}
 * then has a {@link StackListener}. In this package, a stack is a list of frames, with the innermost frame first.
 */
package bench.node.stack;
