/**
 * Checks that a Java program does in the bench's JVM what it does in a JVM of its own, as upstream Maelstrom starts it.
 *
 * <p>A {@code Trial} sends the requests of the workload's model, one at a time, and notes what goes wrong.
 * {@code ProcessTrial} makes one on processes in real time, and a {@code Variation} one in virtual time.
 * {@link ParityCheck} compares them, and {@code ParityCache} keeps the result.
 */
package bench.engine.parity;
