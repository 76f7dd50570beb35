/**
 * Decides which steps a test takes, but does not carry them out. {@link Planner} lists the steps of a passing test in a
 * {@link TestPlan}. After each {@link Step}, {@link Transitions} chooses the remaining steps from its {@link Outcome}.
 * {@link SeriesPlanner} chooses the runs for {@code --seeds} and for soaks.
 */
package bench.verify.plan;
