package bench.check.raft;

import module java.base;
import bench.base.text.Nouns;
import bench.check.raft.RaftMessage.RequestVote;
import bench.check.raft.Votes.Vote;
import bench.history.Event.Send;

/**
 * Checks three of Raft's rules for elections: a node votes only once per term, it does not vote for a log that is
 * behind its own, and it leads only with the votes of a majority. Violations are reported to {@link Breaches}.
 */
final class Elections {

    private final int clusterSize;
    private final IndexBaseDetector indexBase;
    private final Breaches breaches;

    /** By candidate, the votes of all terms that have reached it, in the order of their arrival. */
    private final Map<String, List<ReceivedVote>> receivedVotes = new HashMap<>();

    private Optional<ForgottenVote> firstForgottenVote = Optional.empty();

    private record ReceivedVote(long term, Send request, Send reply) {

        String voter() {
            return reply.src();
        }
    }

    Elections(int clusterSize, IndexBaseDetector indexBase, Breaches breaches) {
        this.clusterSize = clusterSize;
        this.indexBase = indexBase;
        this.breaches = breaches;
    }

    // ---- Voters ----

    /** Checks a request for votes, which implies that the candidate has voted for itself. */
    void checkVoteRequest(Server candidate, Send send, RequestVote request) {
        checkOneVotePerTerm(candidate, request.term(), new Vote(candidate.id, List.of(send)));
    }

    /** Checks a reply that grants a vote for the delivered request. */
    void checkGrantedVote(Server voter, Send reply, Delivery delivery) {
        Vote vote = new Vote(reply.dest(), List.of(delivery.send(), reply));
        checkOneVotePerTerm(voter, delivery.request().term(), vote);
        checkElectionRestriction(voter, reply, delivery);
    }

    /** Checks a vote against the voter's earlier votes in its term, and adds it to them. */
    private void checkOneVotePerTerm(Server voter, long term, Vote vote) {
        if (isBoundToCandidate(voter, term, vote.candidate())) {
            return; // the vote is only repeated
        }
        for (Vote earlier : voter.votes.in(term)) {
            if (!earlier.candidate().equals(vote.candidate())) {
                checkSecondVote(voter, term, earlier, vote);
            }
        }
        voter.votes.put(term, vote); // a candidate that asks again after a restart is bound by its new request
    }

    private static boolean isBoundToCandidate(Server voter, long term, String candidate) {
        Optional<Vote> vote = voter.votes.forCandidate(candidate, term);
        return vote.isPresent() && !voter.mayHaveForgotten(vote.get(), term);
    }

    /** Reports two votes for different candidates: as a breach, unless a kill may have erased the first vote. */
    private void checkSecondVote(Server voter, long term, Vote first, Vote second) {
        if (voter.mayHaveForgotten(first, term)) {
            if (firstForgottenVote.isEmpty()) {
                firstForgottenVote = Optional.of(new ForgottenVote(voter.id, term, second.candidate()));
            }
            return;
        }

        String claim =
                "%s votes for %s in term %d, in which it has already voted for %s."
                        .formatted(voter.id, candidateName(second, voter), term, candidateName(first, voter));
        claim += voter.describeRestartSince(first.evidence());
        List<Send> evidence = new ArrayList<>(first.evidence());

        boolean isOwnVoteBeforeKill = first.candidate().equals(voter.id) && voter.wasKilledSince(first.evidence());
        if (isOwnVoteBeforeKill) { // such a vote binds only a node that has led the term
            claim += "\nIt has led that term, so it has counted its own vote, and must remember it.";
            evidence.add(voter.firstAppendEntriesOf(term));
        }
        evidence.add(second.evidence().getFirst());
        breaches.add(RaftRule.ONE_VOTE, second.evidence().getLast(), evidence, claim);
    }

    /**
     * Checks a node's first {@code append_entries} of a term. A leader has counted its vote for itself, so that vote
     * now binds it, even if it was cast before a restart. Without a restart between the two votes, the second one has
     * already been reported.
     */
    void checkOwnVoteOfLeader(Server leader, Send appendEntries, long term) {
        Optional<Vote> ownVote = leader.votes.forCandidate(leader.id, term);
        Optional<Vote> otherVote =
                leader.votes.in(term).stream().filter(vote -> !vote.candidate().equals(leader.id)).findFirst();
        if (ownVote.isEmpty() || otherVote.isEmpty()) {
            return;
        }

        String claim =
                "%s leads term %d with its own vote, although it has also voted for %s after a restart."
                        .formatted(leader.id, term, otherVote.get().candidate());
        List<Send> evidence = new ArrayList<>(ownVote.get().evidence());
        evidence.addAll(otherVote.get().evidence());
        breaches.add(RaftRule.ONE_VOTE, appendEntries, evidence, claim);
    }

    Optional<ForgottenVote> firstForgottenVote() {
        return firstForgottenVote;
    }

    private static String candidateName(Vote vote, Server voter) {
        return vote.candidate().equals(voter.id) ? "itself" : vote.candidate();
    }

    /**
     * Checks that the candidate's log is not behind what the voter has acknowledged. The voter may have decided at any
     * time between the request and its reply, so the shorter of its logs at those two moments counts. For example:
     *
     * <ol>
     * <li>n1 has acknowledged entry 1 when n2, whose log also ends there, asks for its vote.
     * <li>Another thread of n1 acknowledges entry 2.
     * <li>The vote is sent. It is allowed, because n1 may have granted it before step 2.
     * </ol>
     */
    private void checkElectionRestriction(Server voter, Send reply, Delivery delivery) {
        AcknowledgedPrefix prefixAtArrival = delivery.acknowledgedPrefix();
        Position candidateEnd = delivery.request().end();
        Position voterEnd = prefixAtArrival.position().min(voter.guaranteedPrefix().position());
        boolean isCandidateBehind = voterEnd.isEntry() && candidateEnd.compareTo(voterEnd) < 0;
        if (isCandidateBehind) {
            List<Send> evidence = Breaches.concat(prefixAtArrival.evidence(), delivery.send());
            String claim = describeVoteForStaleLog(reply, candidateEnd, voterEnd);
            breaches.add(RaftRule.ELECTION_RESTRICTION, reply, evidence, claim);
        }
    }

    private String describeVoteForStaleLog(Send vote, Position candidateEnd, Position voterEnd) {
        String candidateLog = candidateEnd.term() > 0 ? "ends with " + candidateEnd : "is empty";
        String claim =
                "%s votes for %s, whose log %s, but %s has acknowledged %s."
                        .formatted(vote.src(), vote.dest(), candidateLog, vote.src(), voterEnd);

        boolean isBehindByOne = voterEnd.equals(new Position(candidateEnd.term(), candidateEnd.index() + 1));
        if (isBehindByOne && indexBase.isLastIndexOneLower()) {
            return claim
                    + "\nlast_log_index and prev_log_index count differently: candidates name an index that is one "
                    + "below the last entry that they have sent or acknowledged. Both must count alike.";
        }
        return claim;
    }

    // ---- Candidates ----

    /** Notes that a granted vote has reached its candidate. The delivery is that of the candidate's request. */
    void noteVoteArrival(Send vote, Delivery delivery) {
        ReceivedVote received = new ReceivedVote(delivery.request().term(), delivery.send(), vote);
        receivedVotes.computeIfAbsent(vote.dest(), _ -> new ArrayList<>()).add(received);
    }

    /** Whether the votes that have reached a candidate, together with its own, are a majority for this term. */
    boolean hasMajority(String candidate, long term) {
        int votes = 1 + voters(candidate, term).size();
        return votes > clusterSize / 2;
    }

    private List<ReceivedVote> votesOf(String candidate) {
        return receivedVotes.getOrDefault(candidate, List.of());
    }

    private List<ReceivedVote> votesOf(String candidate, long term) {
        return votesOf(candidate).stream().filter(vote -> vote.term == term).toList();
    }

    private List<String> voters(String candidate, long term) {
        return votesOf(candidate, term).stream().map(ReceivedVote::voter).distinct().sorted().toList();
    }

    /** Checks that a node has won the term in which it sends its first {@code append_entries}. */
    void checkMajority(Send appendEntries, long term) {
        String leader = appendEntries.src();
        if (hasMajority(leader, term)) {
            return;
        }

        List<String> voters = voters(leader, term);
        String received = voters.isEmpty() ? "no vote" : "only the vote of " + Nouns.list(voters);
        String claim = "%s leads term %d, but has received %s for that term.".formatted(leader, term, received);
        List<ReceivedVote> shown = new ArrayList<>(votesOf(leader, term));

        // The node may have counted a vote for another term, so show that vote too.
        List<ReceivedVote> allVotes = votesOf(leader);
        if (!allVotes.isEmpty() && allVotes.getLast().term != term) {
            ReceivedVote last = allVotes.getLast();
            shown.add(last);
            claim += " The last vote that has reached it, from %s, is for term %d.".formatted(last.voter(), last.term);
        }
        claim += "\nA vote that is still on its way does not count.";

        List<Send> evidence = shown.stream().flatMap(vote -> Stream.of(vote.request, vote.reply)).toList();
        breaches.add(RaftRule.MAJORITY_OF_VOTES, appendEntries, evidence, claim);
    }
}
