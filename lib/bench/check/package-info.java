/**
 * Checkers, which decide whether a history is correct. Each is a {@link Checker} and returns a {@link Verdict};
 * {@code anomalies.txt} describes what they can find. The checkers of echo, unique ids and counters are short, and
 * stand in their workloads. Uses {@code base} and {@code history}.
 */
package bench.check;
