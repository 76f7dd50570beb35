/**
 * Runs simulations in parallel. A {@link SimulationPool} uses threads of this JVM. A {@link Worker} is a separate
 * process, for runs that must be isolated from the bench, and a {@link SeedPool} has one such worker for each core.
 */
package bench.search.pool;
