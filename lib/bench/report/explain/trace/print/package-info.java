/**
 * Lays a stored trace out as text. The rule: a console gets at most a few screens, and a file gets all.
 *
 * <ul>
 * <li>A failure of more than 100 lines prints its proof, its faults and its last steps: see {@code StepSelection}.
 * <li>A {@code CodeListing} is printed whole, or not at all if it has more than 100 lines.
 * <li>If either leaves something out, a {@code TraceFile} has the whole trace.
 * </ul>
 *
 * <p>{@code ExplanationLayout} applies the rule, and {@code LastScreen} makes the output end with the cause.
 */
package bench.report.explain.trace.print;
