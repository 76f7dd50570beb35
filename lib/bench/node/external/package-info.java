/**
 * A node as a process in virtual time, in any language. {@link ExternalSimNode} drives a {@link SteppedProcess}, which
 * {@code preload} and {@code go} implement.
 *
 * <p>Linux shrinks the pipes of a user who has many of them, but that does not affect a run on {@code sim}. A process
 * always sees up to 60 KB of unread input, and may write 1 MB before the simulator takes its turn.
 */
package bench.node.external;
