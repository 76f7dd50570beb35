/**
 * The randomized runs that follow an official one. Begin with {@link SwarmSearch}; {@link RunsPerWorkload} makes tests
 * of the workload's stress configurations, and {@link SwarmPlan} draws the runs from them.
 */
package bench.search.swarm;
