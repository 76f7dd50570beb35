package bench.check.raft;

import module java.base;
import bench.history.Event.Send;

/** The votes that one Raft node has cast, by term. A node that asks for votes has voted for itself. */
final class Votes {

    /** A vote, with the messages that show it. */
    record Vote(String candidate, List<Send> evidence) {}

    private final Map<Long, Vote> firstVotes = new HashMap<>();

    /** By term, another candidate for which the node has also voted. It is only shown to the user. */
    private final Map<Long, String> secondCandidates = new HashMap<>();

    void add(long term, Vote vote) {
        Vote first = firstVotes.computeIfAbsent(term, _ -> vote);
        if (!first.candidate.equals(vote.candidate)) {
            secondCandidates.put(term, vote.candidate);
        }
    }

    boolean hasVotedIn(long term) {
        return firstVotes.containsKey(term);
    }

    /** Returns the first vote of a term in which the node has voted. */
    Vote firstIn(long term) {
        return firstVotes.get(term);
    }

    /** Returns whom the node has voted for in this term: "", "n1", or "n1,n2" if it has voted twice. */
    String describe(long term) {
        Vote first = firstVotes.get(term);
        if (first == null) {
            return "";
        }
        String second = secondCandidates.get(term);
        return second == null ? first.candidate : first.candidate + "," + second;
    }
}
