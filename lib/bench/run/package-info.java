/**
 * Runs one test, from launching the nodes to the checked result.
 *
 * <p>{@link TestOptions} describe the test, and {@link RunRules} derives from them how the run behaves. {@link Testbed}
 * connects the parts of the run, {@link TestRun} takes it through its phases, and {@link Simulator} does that in
 * virtual time. The subpackages hold the parts:
 *
 * <ul>
 *   <li>{@link bench.run.client}: the clients, which send the workload's requests and record the history.
 *   <li>{@link bench.run.stress}: what {@code --stress} changes in a run, such as bursts of requests.
 *   <li>{@link bench.run.simulation}: what only a run in virtual time has, such as the launcher of simulated nodes.
 *   <li>{@link bench.run.budget}: stops a simulated run whose messages or timers multiply without end.
 *   <li>{@link bench.run.monitor}: checks that follow the events of a run, such as the user's own invariants.
 *   <li>{@link bench.run.probe}: requests in the middle of a run that are repeated until they are served.
 *   <li>{@link bench.run.closing}: the phases after the last operation, which tell a slow node from a broken one.
 *   <li>{@link bench.run.log}: finds exceptions and other node errors in the nodes' logs.
 *   <li>{@link bench.run.result}: runs the checkers, and combines their verdicts into the result.
 *   <li>{@link bench.run.storage}: writes a run's folder in {@code store/}, and knows when it may be deleted.
 * </ul>
 *
 * <p>Simulated services become faster during heavy final operations. Under load, upstream's key-value services take
 * less than the simulator's 0.3 ms per message, which matters when a final Kafka poll reads every message from a store.
 * So once the final operations have made 7,500 requests, messages to and from services take a twentieth of that time.
 * If a final operation fails after more than 1,000 requests, messages take a fifth of that time, and the final
 * operations are repeated once. A replayed scenario follows the same rules. See {@link bench.net.DeliveryCost}.
 */
package bench.run;
