/**
 * The randomized runs that follow an official one. Begin with {@link SwarmSearch}; {@link RunsPerWorkload} makes tests
 * of the workload's stress configurations, and {@link SwarmPlan} draws the runs from them.
 *
 * <p>At the short levels, a plan includes up to four more official runs. At levels 2, 5 and 6, a few short runs come
 * before the official one, and cost about a twentieth as much.
 */
package bench.search.swarm;
