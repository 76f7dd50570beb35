package bench.check.raft;

import module java.base;
import bench.base.text.Nouns;
import bench.check.raft.RaftMessage.RequestVote;
import bench.check.raft.Server.Delivery;
import bench.history.Event.Send;

/** Checks the rules of elections: who may vote for whom, and who may lead. */
final class Elections {

    private final int clusterSize;
    private final IndexBaseDetector indexBase;
    private final Breaches breaches;

    /** By candidate, the votes that have reached it. */
    private final Map<String, List<Grant>> grants = new HashMap<>();

    private record Grant(long term, Send request, Send vote) {}

    Elections(int clusterSize, IndexBaseDetector indexBase, Breaches breaches) {
        this.clusterSize = clusterSize;
        this.indexBase = indexBase;
        this.breaches = breaches;
    }

    void ask(Server candidate, Send send, RequestVote request) {
        choose(candidate, request.term(), candidate.id, List.of(send));
    }

    void grant(Server voter, Send send, Delivery asked) {
        choose(voter, asked.request().term(), send.dest(), List.of(asked.send(), send));
        checkRestriction(voter, send, asked);
    }

    /**
     * The voter may have decided at any time between the request and its vote, so the shorter of its two logs counts.
     *
     * <ol>
     * <li>n1 has acknowledged entry 1 when n2, whose log also ends there, asks for its vote.
     * <li>Another thread of n1 acknowledges entry 2.
     * <li>The vote is sent. It is lawful, because n1 may have granted it before step 2.
     * </ol>
     */
    private void checkRestriction(Server voter, Send send, Delivery asked) {
        Position offered = asked.request().end();
        Position owed = asked.acknowledgedPrefix().position().min(voter.owed().position());
        boolean isBehind = owed.isEntry() && offered.compareTo(owed) < 0;
        if (!isBehind) {
            return;
        }
        String claim =
                "%s votes for %s, whose log %s, but %1$s has acknowledged %s."
                        .formatted(
                                voter.id, send.dest(), offered.term() > 0 ? "ends with " + offered : "is empty", owed);
        if (indexBase.isLastIndexOneLower() && owed.equals(new Position(offered.term(), offered.index() + 1))) {
            claim +=
                    "\nlast_log_index and prev_log_index count differently: candidates name an index that is one "
                            + "below the last entry that they have sent or acknowledged. Both must count alike.";
        }
        breaches.add(
                RaftRule.ELECTION_RESTRICTION,
                send,
                Breaches.concat(asked.acknowledgedPrefix().evidence(), asked.send()),
                claim);
    }

    private void choose(Server voter, long term, String candidate, List<Send> evidence) {
        Server.Vote first = voter.vote(term, new Server.Vote(candidate, evidence));
        if (!first.candidate().equals(candidate)) {
            UnaryOperator<String> name = node -> node.equals(voter.id) ? "itself" : node;
            breaches.add(
                    RaftRule.ONE_VOTE,
                    evidence.getLast(),
                    Breaches.concat(first.evidence(), evidence.getFirst()),
                    "%s votes for %s in term %d, in which it has already voted for %s.%s"
                            .formatted(
                                    voter.id,
                                    name.apply(candidate),
                                    term,
                                    name.apply(first.candidate()),
                                    voter.restartSince(first.evidence())));
        }
    }

    void receive(Send vote, Delivery asked) {
        grants.computeIfAbsent(vote.dest(), _ -> new ArrayList<>())
                .add(new Grant(asked.request().term(), asked.send(), vote));
    }

    /** With its own vote. */
    boolean hasMajority(String candidate, long term) {
        return 1 + voters(candidate, term).size() > clusterSize / 2;
    }

    private List<String> voters(String candidate, long term) {
        return grants.getOrDefault(candidate, List.of()).stream()
                .filter(grant -> grant.term == term)
                .map(grant -> grant.vote.src())
                .distinct()
                .sorted()
                .toList();
    }

    /** Checks a node's first {@code append_entries} of a term. */
    void checkMajority(Send send, long term) {
        if (hasMajority(send.src(), term)) {
            return;
        }
        List<Grant> all = grants.getOrDefault(send.src(), List.of());
        List<String> voters = voters(send.src(), term);
        String claim =
                "%s leads term %d, but has received %s for that term."
                        .formatted(
                                send.src(),
                                term,
                                voters.isEmpty() ? "no vote" : "only the vote of " + Nouns.list(voters));
        List<Grant> shown = new ArrayList<>(all.stream().filter(grant -> grant.term == term).toList());
        if (!all.isEmpty() && all.getLast().term != term) {
            shown.add(all.getLast());
            claim +=
                    " The last vote that has reached it, from %s, is for term %d."
                            .formatted(all.getLast().vote.src(), all.getLast().term);
        }
        breaches.add(
                RaftRule.MAJORITY_OF_VOTES,
                send,
                shown.stream().flatMap(grant -> Stream.of(grant.request, grant.vote)).toList(),
                claim + "\nA vote that is still on its way does not count.");
    }
}
