/**
 * A node as a process in virtual time, in any language. {@link ExternalSimNode} drives a {@link SteppedProcess}, which
 * {@code preload} and {@code go} implement.
 */
package bench.node.external;
