/**
 * The randomized runs that follow an official one. Begin with {@link SwarmSearch}; {@link SwarmOptions} chooses the
 * tests for each workload.
 */
package bench.search.swarm;
