/**
 * Shows the result of a test. {@link ResultPage} turns a finished test into {@link Page}s, which are plain data, and
 * {@link PagePrinter} lays a page out for a console, a pager or the screen of {@code watch}. A <i>section</i> is a part
 * of a page with one subject: a run, its cost, the search, or a counterexample.
 *
 * <p>A <i>fallback</i> is a finding that says that the nodes run in a weaker or slower way than the bench prefers. A
 * <i>notice</i> is a page that is printed while the test still runs, such as a fallback.
 *
 * <p>The subpackages have the status line and the notices ({@code progress}), the results of many runs ({@code
 * series}), and the files for other programs ({@code file}).
 */
package bench.cli.print;
