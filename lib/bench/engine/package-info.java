/**
 * The three ways to run one test: {@code sim}, {@code live} and {@code jepsen}. {@link Engines} chooses one, and
 * {@link EmbeddedRun} stores and prints a run of the first two. Uses everything from {@code base} to {@code report}.
 */
package bench.engine;
