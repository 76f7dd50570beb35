/**
 * What all nodes have in common, however they are hosted: turn-taking with the simulator, clocks, disks, and the
 * failures that end a test. Each subpackage hosts nodes in one way.
 *
 * <p>Begin with {@link SimulatedNode}. A {@link NodeFactory} creates each node from a {@link NodeContext}. Uses
 * {@code base}, {@code net} and {@code program}.
 */
package bench.node;
