/**
 * The quiet run: a test without faults, in which one client sends one request at a time. The cluster must then act like
 * one plain object, such as a set or a map.
 *
 * <p>Each {@link bench.workload.model.Model} is such an object, with a script that sends requests to the nodes through
 * a {@link bench.workload.model.QuietClient}. {@link bench.workload.model.ExchangeChecker} compares the replies with
 * the model. It can check any subsequence of the script's requests, so a failed quiet run can be shrunk.
 */
package bench.workload.model;
