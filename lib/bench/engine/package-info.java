/**
 * The three ways to run one test: {@code sim} simulates the nodes in virtual time, {@code live} runs them as processes
 * in real time, and {@code jepsen} hands the test to upstream Maelstrom. Each is an {@link Engine}, which takes a
 * program and options, and returns a checked run. {@link Engines} holds all three.
 *
 * <p>A request has the {@link BuiltProgram}, and its {@link Host}, which says how the simulator runs the nodes.
 */
package bench.engine;
