/**
 * The randomized runs that follow an official one. Begin with {@link SwarmSearch}; {@link RunsPerWorkload} chooses the
 * tests for each workload, and {@link SwarmPlan} draws the runs from them.
 */
package bench.search.swarm;
