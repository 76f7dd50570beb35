/**
 * Support for the engine {@code sim}. {@link SimulationProbe} finds out how a program can be simulated, and a
 * {@link Player} simulates it without storing anything.
 */
package bench.engine.sim;
