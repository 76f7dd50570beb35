/**
 * Runs a node in virtual time as a separate process, which may be written in any language.
 *
 * <p>The process and the simulator take turns. {@link SteppedProcess} describes that protocol, and the packages
 * {@code preload} and {@code go} implement it. {@link ExternalSimNode} is the simulator's side: it delivers messages,
 * collects output, and decides when the process gets its next turn.
 *
 * <p>The size of a real pipe varies: Linux gives smaller pipes to a user who has many open. That must not affect a
 * simulated run, so the bench buffers both directions. On every machine, a process sees up to 60 KB of unread input,
 * and may write 1 MB before the simulator takes its turn.
 */
package bench.node.external;
