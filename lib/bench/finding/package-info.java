/**
 * What the bench has noticed in a test, such as an exception or a lost write, as data: see
 * {@link bench.finding.Finding}. The package {@code bench.report} turns findings into sentences.
 */
package bench.finding;
