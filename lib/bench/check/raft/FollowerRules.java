package bench.check.raft;

import module java.base;
import bench.check.raft.RaftMessage.AppendEntries;
import bench.check.raft.RaftMessage.Reply;
import bench.history.Event.Send;

/**
 * Checks Raft's rules for what a follower may accept and refuse when a leader sends it entries. Violations are reported
 * to {@link Breaches}.
 */
final class FollowerRules {

    private final Logs logs;
    private final Bootstrap bootstrap;
    private final Breaches breaches;

    FollowerRules(Logs logs, Bootstrap bootstrap, Breaches breaches) {
        this.logs = logs;
        this.bootstrap = bootstrap;
        this.breaches = breaches;
    }

    /**
     * Checks that a follower accepts entries only if it can have the entry before them, and updates the follower's log.
     */
    void onAcceptance(Server follower, Send reply, Delivery delivery) {
        checkDeposedLeader(follower, reply, delivery);
        follower.noteAcknowledgement(delivery, reply);
        if (delivery.request() instanceof AppendEntries request && !mayHave(follower, request.previous())) {
            String claim =
                    "%s accepts a request that continues after %s, which it has never received."
                            .formatted(follower.id, request.previous());
            breaches.add(RaftRule.CONSISTENCY_CHECK, reply, List.of(delivery.send()), claim);
        } else {
            follower.adoptEntries(delivery.request());
        }
    }

    /**
     * Checks that a restarted follower does not let an earlier leader replace entries that it has acknowledged to a
     * later one. Without a restart, the follower's {@link Promises} forbid that already.
     */
    private void checkDeposedLeader(Server follower, Send reply, Delivery delivery) {
        AcknowledgedPrefix written = follower.writtenPrefix();
        if (!(delivery.request() instanceof AppendEntries request)
                || request.term() >= written.leaderTerm()
                || !follower.wasKilledSince(written.evidence())) {
            return;
        }
        Optional<Position> replaced = written.firstReplacedBy(request, logs);
        if (replaced.isPresent()) {
            String claim =
                    "%s lets %s, the leader of term %d, replace %s, which it has acknowledged in term %d."
                            .formatted(follower.id, reply.dest(), request.term(), replaced.get(), written.leaderTerm());
            claim += follower.describeRestartSince(written.evidence());
            breaches.add(RaftRule.STALE_TERMS, reply, Breaches.concat(written.evidence(), delivery.send()), claim);
        }
    }

    private boolean mayHave(Server follower, Position entry) {
        return bootstrap.includes(entry) || follower.possibleEntries.mayHave(entry);
    }

    /**
     * Checks that a follower's refusal does not reveal that it has lost an entry which it had acknowledged, and updates
     * the follower's log.
     */
    void onRefusal(Server follower, Send send, Reply refusal, Delivery delivery) {
        AcknowledgedPrefix prefix = delivery.acknowledgedPrefix();
        if (delivery.request() instanceof AppendEntries request && showsLostEntry(follower, prefix, request, refusal)) {
            Position lost = request.previous();
            List<Send> evidence = Breaches.concat(prefix.evidence(), delivery.send());
            String claim = describeLostEntry(follower, lost, send.dest(), prefix);
            breaches.add(RaftRule.PERSISTENT_LOG, send, evidence, claim);
            follower.truncateLogAfter(logs.positionAt(prefix.position(), lost.index() - 1));
        }
        follower.noteRefusal(delivery.request());
    }

    /**
     * Whether a refusal has no other explanation than that the follower has lost an entry. For example:
     *
     * <ol>
     * <li>n1 acknowledges entries 1 and 2 to n0, the leader of term 1.
     * <li>n0 sends a heartbeat of term 1 that continues after entry 2.
     * <li>n1 refuses it, and names term 1. So n1 has not rejected the leader, but lacks entry 2.
     * </ol>
     *
     * @param prefix what the follower had acknowledged when the request arrived
     */
    private static boolean showsLostEntry(
            Server follower, AcknowledgedPrefix prefix, AppendEntries request, Reply refusal) {
        Position previous = request.previous();
        if (refusal.term() != request.term()) {
            return false; // the follower may reject the leader, rather than the entries
        }
        if (request.term() != prefix.leaderTerm()) {
            return false; // another leader may have other entries than those that were acknowledged
        }
        if (!previous.isEntry() || previous.index() > prefix.position().index()) {
            return false; // the follower has not acknowledged that entry
        }
        if (follower.possibleEntries.mayHaveCompacted(previous.index())) {
            return false; // the entry may be in a snapshot by now
        }
        boolean mayHaveTruncatedSince = follower.guaranteedPrefix().position().compareTo(prefix.position()) < 0;
        return !mayHaveTruncatedSince;
    }

    private static String describeLostEntry(Server follower, Position lost, String leader, AcknowledgedPrefix prefix) {
        String claim = "%s no longer has %s, which it has acknowledged to %s.".formatted(follower.id, lost, leader);
        claim += follower.describeRestartSince(prefix.evidence());
        if (prefix.lateRequest().isPresent()) {
            claim += " A late request with fewer entries has come since, but only a conflict may truncate a log.";
        }
        return claim;
    }
}
