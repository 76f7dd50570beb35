/**
 * The simulated world: the {@link EventLoop} with its real or virtual clock, the {@link Network}, the {@link Cluster}
 * of nodes, and the key-value services. Uses only {@code history}.
 */
package bench.net;
