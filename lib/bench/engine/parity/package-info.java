/**
 * Checks that a Java program does in the bench's JVM what it does in a JVM of its own, as upstream Maelstrom starts it.
 *
 * <p>A {@code Trial} has the outcomes of the requests of the workload's model, which are sent one at a time.
 * {@code ProcessTrial} makes one on processes in real time, and a {@code Variation} one in virtual time.
 * {@link ParityCheck} makes as many as a {@code TrialComparison} needs, and {@code ParityCache} keeps the result.
 */
package bench.engine.parity;
