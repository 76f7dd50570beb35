/**
 * The three ways to run one test: {@code sim}, {@code live} and {@code jepsen}. An {@link Engine} takes options,
 * and returns a checked run.
 */
package bench.engine;
