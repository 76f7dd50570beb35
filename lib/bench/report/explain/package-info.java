/**
 * The parts of an explanation. {@link ViolationFindings} adds to a checker's violation what the journal shows about it,
 * and {@link Evidence} holds the trace and the results of a replay. Only then does {@link Wording} make the sentences,
 * and each finding becomes an {@link Explanation}, which never changes.
 *
 * <p>The subpackage {@code trace} makes the traces, {@code source} finds lines of the user's program, {@code advice}
 * says what to try next, and {@code log} explains runs that a node has aborted.
 */
package bench.report.explain;
