/**
 * Keeps the seeds of earlier releases reproducible. Each {@link Rule} names a behaviour that only some runs have, and
 * {@link SimVersion} lists the rules of each version of the simulator.
 */
package bench.rules;
