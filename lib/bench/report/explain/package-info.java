/**
 * Turns findings into text. {@link RunExplainer} explains a checker's violation with its proof, a trace, and facts from
 * the journal. {@link FindingText} fills in the sentences of other findings. The result is an {@link Explanation}.
 *
 * <p>The subpackage {@code trace} makes the traces, {@code source} adds lines of the user's program, {@code mistake}
 * names common mistakes, and {@code log} explains runs that a node has aborted.
 */
package bench.report.explain;
