/**
 * Says why a run failed, in sentences and as a web page. {@link RunReport} explains a run that has just ended, and
 * {@link StoredRun} reads one back from its folder.
 */
package bench.report;
