/**
 * Fault injection. {@link Faults} begins and ends each {@link bench.history.FaultType}, such as a partition or a kill.
 * {@link AimedFaults} times such faults by what the nodes do. {@link Fates} draws what happens to each single message:
 * its latency, and whether it is lost or duplicated.
 */
package bench.net.nemesis;
