/**
 * The files of a run. {@link Store} writes a run's folder in {@code store/} with Jepsen's layout, {@link NodeLogs} adds
 * the nodes' logs, and {@link OwnedRun} decides whether the bench may delete the folder again. A
 * {@link Provenance} ties the runs of one test together, and {@link TestVerdict} says how that test has ended.
 */
package bench.run.storage;
