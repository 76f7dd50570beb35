/**
 * Fault injection. {@link Faults} begins and ends each {@link bench.history.FaultType}. {@link Fates} draws
 * what happens to each message.
 */
package bench.net.nemesis;
