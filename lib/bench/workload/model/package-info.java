/**
 * The quiet run. Without faults, and with one request at a time, a cluster must act like one plain object. Each
 * {@link bench.workload.model.Model} is such an object, with a script that asks the nodes through a
 * {@link bench.workload.model.QuietClient}. {@link bench.workload.model.ExchangeChecker} compares the replies with the
 * model. It can judge any subsequence of the script's requests, so a failed quiet run can be shrunk.
 */
package bench.workload.model;
