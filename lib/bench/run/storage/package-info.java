/** Writes a run's folder in {@code store/}, with Jepsen's layout, and the nodes' logs. */
package bench.run.storage;
