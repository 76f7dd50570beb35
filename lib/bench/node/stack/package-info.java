/**
 * Where in its source a node sends a message or waits. A node whose {@link bench.node.NodeContext} has a
 * {@link StackListener} reports its stacks to it.
 */
package bench.node.stack;
