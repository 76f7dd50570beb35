/**
 * Says why a run failed, in sentences and as a web page.
 *
 * <p>{@link RunReport} explains a run that has just ended: {@link Diagnosis} decides what the findings are, and
 * {@link FindingRenderer} turns them into text. {@link StoredRun} reads a run back from its folder, and
 * {@link RunSummary} condenses it for a list of runs.
 */
package bench.report;
