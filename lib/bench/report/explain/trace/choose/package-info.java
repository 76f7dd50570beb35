/**
 * The second phase of making a trace: chooses the events that bear on a finding.
 *
 * <p>{@code ProofEvents} finds the proof on the timeline, and {@code WriteTrail} what became of a missed write.
 * {@code Selection} measures how far every other event is from these. That distance alone decides which steps are
 * stored and printed, so read {@code Selection} to find out why a step is in a trace.
 */
package bench.report.explain.trace.choose;
