/**
 * The randomized runs that follow an official one. Begin with {@link SwarmSearch}; {@link RunsPerWorkload} chooses the
 * tests for each workload.
 */
package bench.search.swarm;
