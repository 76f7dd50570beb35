/**
 * One test, from launching the nodes to the checked result. {@link RunRules} says what it is, {@link TestRun} has its
 * phases, {@link Testbed} its parts, and {@link Simulator} runs it in virtual time.
 *
 * <p>Under load, upstream's key-value services take less than the simulator's 0.3 ms per message. That matters when a
 * final Kafka poll reads every message from a store. So once the final operations have made 7,500 requests, messages to
 * and from services take a twentieth of that time. If a final operation fails after more than 1,000 requests, messages
 * take a fifth of that time, and the final operations are repeated once. A replayed scenario follows the same rules.
 */
package bench.run;
