/** The clients: they perform a workload's operations as requests to nodes, and record the history. */
package bench.run.client;
