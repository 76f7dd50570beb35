/**
 * Ends a simulated run whose work never ends, or grows without end. The entry point is {@link RunBudget}.
 *
 * <p>Message storm: with n nodes, one message may lead to 100 + 2n² others. Longer chains share 2n² per client request,
 * 2 per lost message, and 200n per second. The run stops at 3,000 messages more; one that repeats an earlier one counts
 * n times.
 *
 * <p>Timer leak: timers may fire or send 250n + 50n² times per second, plus n² per client request. The run stops when
 * that rate has risen by a tenth six times, and has stayed too high for 3 s without a fault.
 *
 * <p>Growing messages: a message may have 100,000 characters, plus 4n times the length of all client requests. The run
 * stops at a longer one, if the length has risen by a tenth six times.
 */
package bench.run.budget;
