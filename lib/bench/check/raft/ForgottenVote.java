package bench.check.raft;

/**
 * A node has asked for votes in a term, and after a restart has voted for another candidate in that term. This breaks
 * no rule: it is safe unless the node has counted its own vote, and the messages do not show that it has.
 */
public record ForgottenVote(String voter, long term, String otherCandidate) {}
