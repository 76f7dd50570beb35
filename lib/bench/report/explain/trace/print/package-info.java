/**
 * Lays out a stored trace as text. A console gets at most a few screens, and a file gets everything:
 *
 * <ul>
 * <li>A large run, or a failure of more than 100 lines, prints only the steps that are nearest to its proof.
 * <li>The source code of the steps, a {@code CodeListing}, is printed whole, or not at all if it exceeds 100 lines.
 * <li>A brief failure, as in {@code watch}, also skips the routine steps of init and topology.
 * <li>If steps or code are left out, a {@code TraceFile} has the whole trace.
 * </ul>
 *
 * <p>{@code ExplanationLayout} applies these rules, and {@code LastScreen} makes the output end with the cause. In a
 * window that opens at the top, a {@code FirstScreen} with the nearest steps and their code stands above a long trace.
 */
package bench.report.explain.trace.print;
