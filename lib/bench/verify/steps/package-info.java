/**
 * Carries out the steps of a test: the quiet run, the official run, the search, and the explanation of a failure.
 * {@link PlanRunner} calls one step after another, and passes a {@code TestState} from each to the next. The steps
 * make, explain and store their runs through {@link TestRuns}. An {@link Investigation} shrinks and explains a failing
 * run, for a test and for commands such as {@code why}.
 *
 * <p>A verdict on simulated runs counts only if the {@link ParityGate} admits it. If the gate does not, because the
 * program behaves differently as a separate process, the step ends with {@code DIFFERS}.
 */
package bench.verify.steps;
