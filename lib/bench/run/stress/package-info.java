/**
 * What {@code --stress} does to a run. {@link Stress} lists the hooks.
 *
 * <p>Stressed runs also get more stale answers from {@code seq-kv}. Their last read of a set goes to the node with the
 * fewest elements, because upstream's checker counts only the last read.
 */
package bench.run.stress;
