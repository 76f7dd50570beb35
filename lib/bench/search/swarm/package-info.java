/**
 * The randomized runs around an official one. {@link RunTable} lists their kinds, {@link WorkBudget} says how many runs
 * each gets, {@link SwarmPlan} puts these in order, and {@link SwarmSearch} makes them.
 */
package bench.search.swarm;
