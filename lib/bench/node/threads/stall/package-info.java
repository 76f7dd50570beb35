/** Chooses where the threads of a node stall, and for how long. {@link StallPlaces} selects a run's strategy. */
package bench.node.threads.stall;
