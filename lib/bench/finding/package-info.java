/** What was noticed in a test, as data: a {@link bench.finding.Finding}. Its sentences are in {@code bench.report}. */
package bench.finding;
