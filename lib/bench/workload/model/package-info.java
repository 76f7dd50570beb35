/**
 * The quiet run. Without faults, and with one request at a time, a cluster must act like one plain object. Each
 * {@link bench.workload.model.Model} is such an object, and asks the nodes through a
 * {@link bench.workload.model.QuietClient}.
 */
package bench.workload.model;
