/**
 * Chooses the entries of a trace, and gives each a role. The rule: a small run keeps every entry up to its failure. A
 * large run keeps the entries that the finding names, those that recorded links lead to from there, and the faults that
 * were active meanwhile. {@code Slice} applies the rule to the journal, and {@code Choice} to the turns of a replay.
 */
package bench.report.explain.trace.choose;
