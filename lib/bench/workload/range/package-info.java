/**
 * The sizes of a run. A workload declares its {@link Ranges}, {@link SizedGenerator} makes a run of a given size from
 * the workload's {@link Operations}, and {@link SizeMeter} measures how large a run has been.
 */
package bench.workload.range;
