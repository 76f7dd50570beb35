/**
 * Decides which steps a test takes, and runs none of them. {@link Planner} lists the steps of a test that passes in a
 * {@link TestPlan}. After each {@link Step}, {@link Transitions} chooses the remaining steps from its {@link Outcome}.
 */
package bench.verify.plan;
