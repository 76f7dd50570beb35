/**
 * What has happened in a run, as one list of entries. An entry stands where it took effect: a message where it arrived
 * or was lost. {@code Timeline} reads the journal, and {@code TurnEntries} adds what only a replay shows, such as
 * timers and waits. Nothing here depends on whether an entry matters for a finding.
 */
package bench.report.explain.trace.timeline;
