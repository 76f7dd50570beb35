/**
 * What {@code --stress} does to a run, so that rare interleavings become common. {@link Stress} lists the points at
 * which a run can be made harder, and {@link SeededStress} makes the choices. For example, clients send their requests
 * in {@link Bursts}, which often begin when a node's timer fires.
 *
 * <p>Stressed runs also get more stale answers from {@code seq-kv}. Their last read of a set goes to the node with the
 * fewest elements, because upstream's checker counts only the last read.
 */
package bench.run.stress;
