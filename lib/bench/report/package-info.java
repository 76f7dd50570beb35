/**
 * Says why a run failed, in sentences and as a web page.
 *
 * <p>Begin with {@link RunExplainer}, which takes a run that has just ended to its {@link RunReport}. {@link StoredRun}
 * reads a run back from its folder, and {@link RunSummary} condenses it for a list of runs.
 *
 * <p>Most findings are violations or incidents. A <em>violation</em> is what a checker objects to, such as a lost
 * value. An <em>incident</em> is a bug that the history does not show, such as a logged exception. An incident is at
 * most a warning by itself, but becomes an error if it gets the {@link Blame} for a violation.
 */
package bench.report;
