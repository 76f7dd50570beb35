/**
 * Finds out how the engine {@code sim} can run a program. The answer is a {@link NodeRuntime}.
 * {@link bench.engine.HostChooser} has the order in which the runtimes are tried.
 *
 * <p>{@link JvmProbe} decides whether a Java program can run in-process, and {@link JavaStandIn} looks through a shell
 * script that starts such a program. {@link SimulationProbe} decides how any other program runs as separate processes.
 * A {@link Player} then simulates the program, without storing anything.
 */
package bench.engine.sim;
