/**
 * Carries out the steps of a test: the quiet run, the official run, the search, and the explanation of a failure.
 * {@link PlanRunner} calls one step after another, and passes a {@code TestState} from each to the next. The steps
 * make their runs through {@link TestRuns}, and explain and store them through {@code RunReporter}.
 */
package bench.verify.steps;
