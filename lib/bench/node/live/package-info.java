/**
 * Runs a node as an ordinary process in real time, as the engine {@code live} does. {@link ProcessNode} connects the
 * process's stdin and stdout to the bench's network. The operating system provides the clocks and schedules the
 * threads, so a seed does not repeat such a run.
 */
package bench.node.live;
