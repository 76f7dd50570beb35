/**
 * The checkers, which decide whether the history of a run is correct. Begin with {@link Checker}, which returns a
 * {@link Verdict} with a {@link Violation} for each kind of anomaly that it has found. {@code anomalies.txt} describes
 * all these kinds.
 *
 * <p>The checkers for echo, unique ids and counters are short, so they are with their workloads, in {@code workload}.
 * This package uses {@code base} and {@code history}.
 */
package bench.check;
