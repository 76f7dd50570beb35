/**
 * The larger runs, which have {@code --writes}. A workload declares the {@link Ranges} of their sizes and their
 * {@link Operations}. {@link LargerRunGenerator} makes a run of a given size, and {@link SizeMeter} measures a run.
 */
package bench.workload.larger;
