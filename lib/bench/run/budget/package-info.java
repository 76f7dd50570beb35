/**
 * Stops a simulated run whose work never ends, or grows without end. The entry point is {@link RunBudget}.
 *
 * <p>A node that is only wasteful stays within the budget: it may gossip its whole state at a steady rate, send each
 * new value to all peers, or retry throughout a partition. A very slow leak goes unnoticed, too. Exceeding the budget
 * fails a level, except in chaos runs and larger runs, where a correct node can exceed it. Upstream Maelstrom accepts
 * any amount of traffic, so a plain test only warns, and starts again in real time.
 *
 * <p>A wasteful node must not hold up a test, either. So each run that the bench makes of its own accord has a {@link
 * WorkLimit}, which is one of its {@link EarlyStops}.
 *
 * <p>With n nodes, the limits are:
 *
 * <ul>
 *   <li><b>Message storm.</b> One message may lead to a chain of 100 + 2n² others. Longer chains share an allowance of
 *       2n² messages per client request, 2 per lost message, and 200n per second. The run stops when that allowance is
 *       exceeded by 3,000. A message that repeats an earlier one of its chain counts n times. Messages for a waiting
 *       client are free, unless more than 100 are in flight.
 *   <li><b>Messages in circles.</b> A message goes in circles if more than 10 + 2n of the messages that led to it have
 *       no reply. Without a fault, such messages are not free if the client's request times out. The run also stops at
 *       such a message if 1,000 more messages are in flight than requests have paid for.
 *   <li><b>Timer leak.</b> Timers may fire or send 250n + 50n² times per second, plus n² times per client request. The
 *       run stops when that rate has risen by a tenth six times, and has stayed too high for 3 s without a fault.
 *   <li><b>Growing messages.</b> A message may have 100,000 characters, plus 4n times the length of all client
 *       requests. The run stops at a longer message, if the length of messages has risen by a tenth six times.
 * </ul>
 */
package bench.run.budget;
