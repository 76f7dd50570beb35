package bench.check.raft;

import module java.base;
import bench.history.Event.Send;

/** The votes that one Raft node has cast, by term. A node that asks for votes has voted for itself. */
final class Votes {

    /** A vote, with the messages that show it. */
    record Vote(String candidate, List<Send> evidence) {}

    /** By term and then by candidate, in the order of the votes. */
    private final Map<Long, SequencedMap<String, Vote>> votesByTerm = new HashMap<>();

    /** Notes a vote. It replaces the node's earlier vote for the same candidate in this term. */
    void put(long term, Vote vote) {
        votesByTerm.computeIfAbsent(term, _ -> new LinkedHashMap<>()).put(vote.candidate, vote);
    }

    /** Returns the node's votes in a term, with one for each candidate. */
    Collection<Vote> in(long term) {
        return votesByTerm.containsKey(term) ? votesByTerm.get(term).values() : List.of();
    }

    /** Returns the node's vote for this candidate in a term, or empty if it has cast none. */
    Optional<Vote> forCandidate(String candidate, long term) {
        return in(term).stream().filter(vote -> vote.candidate.equals(candidate)).findFirst();
    }

    /** Returns whom the node has voted for in this term: "", "n1", or "n1,n2" if it has voted twice. */
    String describe(long term) {
        return in(term).stream().map(Vote::candidate).collect(Collectors.joining(","));
    }
}
