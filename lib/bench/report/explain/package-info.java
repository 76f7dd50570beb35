/**
 * Explains violations from the journal. {@link Stories} hands each one to the explainer in the package of its workload,
 * and {@code hints.txt} has the advice.
 */
package bench.report.explain;
