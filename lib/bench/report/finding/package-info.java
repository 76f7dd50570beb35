/**
 * All that a test has found out about a node, as one ranked list. {@link Diagnosis} makes the {@link Findings} of a
 * run. The console, the report, the JSON and JUnit files and the scorecard are rendered from them.
 */
package bench.report.finding;
