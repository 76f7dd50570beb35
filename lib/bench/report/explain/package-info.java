/**
 * Turns findings into text. {@link RunExplainer} adds to a checker's proof a trace, and facts from the journal. The
 * package {@code source} adds lines of the user's program, and {@code log} explains runs that broke.
 */
package bench.report.explain;
