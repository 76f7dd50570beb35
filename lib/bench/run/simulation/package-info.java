/**
 * The parts that only a run in virtual time has. {@link SimulatedLauncher} starts its nodes at their {@link
 * StartTimes}, {@link LongTurns} handles nodes that compute without waiting, and {@link SteppedRun} lets a caller
 * drive a simulation step by step.
 */
package bench.run.simulation;
