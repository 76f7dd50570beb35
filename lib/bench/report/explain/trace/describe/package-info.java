/**
 * The fourth phase of making a trace: turns each group of events into a step of the stored trace, which says who takes
 * part, what happens, and which source lines run. {@code StepBuilder} puts these parts together.
 *
 * <p>A step says only what the journal or a replay has recorded. It never guesses what the program meant to do.
 */
package bench.report.explain.trace.describe;
