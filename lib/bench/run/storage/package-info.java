/**
 * The files of a run. {@link Store} writes a run's folder in {@code store/} with Jepsen's layout, {@link NodeLogs} adds
 * the nodes' logs, and {@link OwnedRun} decides whether the bench may delete the folder again.
 */
package bench.run.storage;
