/**
 * A running node, in each way that the bench can run one. A {@link NodeFactory} creates {@link SimulatedNode}s, which
 * take turns with the simulator. Uses {@code base}, {@code net} and {@code program}.
 */
package bench.node;
