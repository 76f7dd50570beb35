/**
 * The simulated world: the {@link EventLoop} with its real or virtual clock, the {@link Network}, the {@link Cluster}
 * of nodes, and the key-value services. Of the bench's other packages, it uses only {@code finding} and
 * {@code history}.
 */
package bench.net;
