/**
 * Searches for failures that a test's official run misses, in many randomized runs with other options (swarm testing).
 *
 * <p>{@link RunTable} lists the kinds of runs, {@link WorkBudget} decides how many runs each kind gets, and
 * {@link SwarmPlan} puts these runs in order. {@link SwarmSearch} then executes the plan, and returns a
 * {@link SwarmResult}. A run without a verdict is no evidence, so {@link CheaperRuns} take its place.
 */
package bench.search.swarm;
