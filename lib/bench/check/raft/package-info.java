/**
 * Checks Raft's safety rules on the messages of a run, for {@code --invariants raft}. The check sees only messages, and
 * never a node's state, so it works for nodes in any language. Section numbers refer to the Raft paper, "In Search of
 * an Understandable Consensus Algorithm".
 *
 * <p>Begin with {@link RaftChecker}. {@code maelstrom help raft} states what the check expects of a node.
 * The subpackage {@code checklist} grades elections.
 */
package bench.check.raft;
