/**
 * Turns a fold into a step of the stored trace: who takes part, what happens, and which source lines run. The rule: a
 * step says only what the journal or a replay has recorded. {@code StepBuilder} puts the parts together.
 */
package bench.report.explain.trace.describe;
