/**
 * The strategies that choose where the threads of a node stall, and for how long. A stall holds a thread up for some
 * virtual time, so that other threads overtake it and races show.
 *
 * <p>What belongs here: implementations of {@link bench.node.threads.StallStrategy}, and their parts. Begin with
 * {@link StallPlaces}, which selects the strategy for a run.
 */
package bench.node.threads.stall;
