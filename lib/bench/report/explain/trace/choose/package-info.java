/**
 * The second phase of making a trace: chooses the events that bear on a finding, and gives each a role, such as proof,
 * cause or context.
 *
 * <p>A small run keeps every event up to its failure. A large run keeps the events that the finding names, those that
 * recorded links lead to from there, and the faults that were active meanwhile. {@code Slice} applies this rule to the
 * journal, and {@code Choice} to what a replay has recorded.
 */
package bench.report.explain.trace.choose;
