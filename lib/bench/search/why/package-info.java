/**
 * Explains why a run fails, by repeating it with changes. {@link NoReturn} finds the step after which the run is bound
 * to fail, and {@link RaceDiagnosis} finds out whether the failure is a race between threads or goroutines.
 */
package bench.search.why;
