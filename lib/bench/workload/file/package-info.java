/**
 * Turns a user's workload file, which implements the API in {@code bench.spec}, into a workload of the bench.
 *
 * <p>{@link bench.workload.file.FileWorkload} is the adapter. All calls of the user's code go through {@link
 * bench.workload.file.LoadedSpec}, which turns whatever goes wrong there into a {@link
 * bench.workload.file.WorkloadException}. So a mistake in a workload never counts as a pass, or as a bug of the node.
 */
package bench.workload.file;
