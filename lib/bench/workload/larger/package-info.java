/**
 * Larger runs: randomized runs with more writes, keys or clients than the official test has, which find bugs that need
 * a certain size. Such a run goes on until {@code --writes} writes are acknowledged.
 *
 * <p>A workload declares the {@link Ranges} of their sizes, and their {@link Operations}. {@link LargerRunGenerator}
 * makes a run of a given size, and {@link SizeMeter} measures a finished run.
 */
package bench.workload.larger;
