package bench.check.raft;

import module java.base;
import bench.check.Violation;
import bench.check.raft.RaftMessage.AppendEntries;
import bench.check.raft.RaftMessage.InstallSnapshot;
import bench.check.raft.RaftMessage.Reply;
import bench.check.raft.RaftMessage.Request;
import bench.check.raft.RaftMessage.RequestVote;
import bench.check.raft.checklist.ElectionLog;
import bench.check.raft.checklist.TimedMessage;
import bench.history.Event;
import bench.history.Event.Send;
import bench.history.FaultType.Property;
import bench.history.Journal;
import bench.history.Op;
import tools.jackson.databind.JsonNode;

/**
 * Checks Raft's safety rules on the messages between the nodes of one run. Pass it all events of the run, and then ask
 * for the {@link #violation}.
 *
 * <p>Three principles decide what a message proves. A message binds its sender as soon as it is sent, but counts for
 * its receiver only once it is delivered. A reply that accepts a request confirms no more than the request asked for,
 * whatever else the reply says. And where the messages leave any doubt, the node is taken to be correct.
 *
 * <p>This class follows the messages, and keeps a {@link Server} for each node. Most rules are in {@link Elections} and
 * {@link Replication}. {@link ElectionLog}, {@link FieldCensus} and {@link IndexBaseDetector} only gather facts for
 * warnings and advice.
 */
public final class RaftChecker implements Journal {

    private final Map<String, Server> servers = new LinkedHashMap<>();
    private final MessageReader reader = new MessageReader();
    private final Breaches breaches = new Breaches(reader, () -> this.nowNanos, this::operationsBehindLogs);
    private final Logs logs = new Logs();
    private final Bootstrap bootstrap = new Bootstrap();
    private final IndexBaseDetector indexBase = new IndexBaseDetector();
    private final ElectionLog electionLog = new ElectionLog();
    private final FieldCensus census = new FieldCensus();
    private final Elections elections;
    private final Replication replication;

    /** By message id, what to do when the message arrives. Actions stay, because a message can be duplicated. */
    private final Map<Long, Runnable> onArrival = new HashMap<>();

    private long nowNanos;
    private long lastMessageId;
    private long requestCount;
    private long unlinkedReplyCount;

    public RaftChecker(List<String> nodes) {
        nodes.forEach(node -> servers.put(node, new Server(node, logs)));
        this.elections = new Elections(nodes.size(), indexBase, breaches);
        this.replication = new Replication(nodes.size(), logs, bootstrap, indexBase, breaches);
    }

    // ---- Results ----

    /** Returns the first breach of a rule. Ask at the end of a run, when it is known which rules can be checked. */
    public Optional<Violation> violation() {
        return breaches.violation();
    }

    /** Returns the title of the rule that the {@link #violation} breaks, such as "Election Safety". */
    public Optional<String> brokenRuleTitle() {
        return breaches.brokenRule().map(rule -> rule.title);
    }

    /** Returns the first time that a restarted candidate has voted for another node in its own term. */
    public Optional<ForgottenVote> forgottenVote() {
        return elections.firstForgottenVote();
    }

    /** Whether any {@code append_entries} was recognized. Without one, hardly any rule applies. */
    public boolean hasSeenLeader() {
        return replication.hasSeenLeader();
    }

    /** Returns how many messages were recognized as Raft's requests. */
    public long requestCount() {
        return requestCount;
    }

    /** Returns how many granted votes and acknowledgements could not be matched with a request. */
    public long unlinkedReplyCount() {
        return unlinkedReplyCount;
    }

    /** Returns the titles of the rules that are no longer checked, grouped by the reason. */
    public Map<String, List<String>> suspendedRulesByReason() {
        return ruleTitlesBy(breaches::suspensionReason);
    }

    /** Returns the titles of the other rules that could not be checked, grouped by the field that no message had. */
    public Map<String, List<String>> uncheckedRulesByMissingField() {
        return ruleTitlesBy(this::missingFieldUnlessSuspended);
    }

    private Optional<String> missingFieldUnlessSuspended(RaftRule rule) {
        return breaches.suspensionReason(rule).isPresent() ? Optional.empty() : breaches.missingField(rule);
    }

    /** Groups the titles of the rules by a reason, and leaves out the rules that have none. */
    private static Map<String, List<String>> ruleTitlesBy(Function<RaftRule, Optional<String>> reasonOf) {
        Map<String, List<String>> titles = new LinkedHashMap<>();
        for (RaftRule rule : RaftRule.values()) {
            Optional<String> reason = reasonOf.apply(rule);
            if (reason.isPresent()) {
                titles.computeIfAbsent(reason.get(), _ -> new ArrayList<>()).add(rule.title);
            }
        }
        return titles;
    }

    /** Returns a clause for each partly readable kind of message, with the fields that it has and that it needs. */
    public List<String> describeUnreadFields() {
        return census.describeUnread();
    }

    /** Whether the terms in the nodes' requests are readable. */
    public boolean canReadTerms() {
        return !census.isUnread(MessageKind.REQUEST_VOTE, Field.TERM)
                && !census.isUnread(MessageKind.APPEND_ENTRIES, Field.TERM);
    }

    /** Whether votes are readable, so that a candidate's majority is noticed even if no heartbeat follows. */
    public boolean canReadVotes() {
        return canReadTerms() && !census.isUnread(MessageKind.VOTE, Field.VOTE_GRANTED);
    }

    public ElectionLog electionLog() {
        return electionLog;
    }

    /** Returns the current state of all nodes, with their logs side by side. */
    public RaftTable table() {
        return RaftTable.of(states(), logs);
    }

    /** Returns the current state of each node. */
    public SequencedMap<String, ServerState> states() {
        SequencedMap<String, ServerState> states = new LinkedHashMap<>();
        servers.forEach((node, server) -> states.put(node, server.state()));
        return states;
    }

    /** Returns the index before the first entry of a log. */
    public long baseIndex() {
        return logs.baseIndex();
    }

    /**
     * Returns, by term, the entry after which the term begins, as {@code [term, index]}. Together with the last entry
     * of a log, this determines the terms of all its entries.
     */
    public Map<Long, List<Long>> beginningsOfTerms() {
        return logs.termBeginnings();
    }

    /** Returns the client operations that have shaped the nodes' logs, in the order of the history. */
    private List<Op> operationsBehindLogs() {
        return servers.values().stream()
                .flatMap(server -> replication.operationsBehind(server.logEnd()))
                .distinct()
                .sorted(Comparator.comparingInt(Op::index))
                .toList();
    }

    // ---- Events ----

    @Override
    public void record(long nanos, Event event) {
        nowNanos = nanos;
        switch (event) {
            case Send send when isBetweenServers(send) -> onSend(servers.get(send.src()), send);
            case Event.Recv recv when onArrival.containsKey(recv.id()) -> onArrival.get(recv.id()).run();
            case Event.NodeChange change -> onNodeChange(change);
            case Event.Operation operation when operation.op().isInvoke() -> breaches.noteOperation(operation.op());
            // Only a fault shows a node as down. The kills at the end of a run leave the roles as they are.
            case Event.Fault fault when fault.begins() && fault.type().has(Property.LOSES_MEMORY) ->
                    fault.target().nodes().forEach(node -> servers.get(node).showAsDown());
            default -> {}
        }
    }

    /** Whether a message goes from one node to another. The checker reads no other messages. */
    public boolean isBetweenServers(Send send) {
        return servers.containsKey(send.src()) && servers.containsKey(send.dest()) && !send.src().equals(send.dest());
    }

    private void onNodeChange(Event.NodeChange change) {
        if (change.state() == Event.State.KILLED) {
            servers.get(change.node()).noteKill(lastMessageId);
        } else if (change.state() == Event.State.STARTED) {
            servers.get(change.node()).noteStart();
        }
    }

    private void onSend(Server sender, Send send) {
        lastMessageId = send.id();
        MessageReader.Body body = reader.read(send.body().json());
        Optional<RaftMessage> message = body.parse();
        census.add(sender, send, body, message);

        if (message.isPresent() && message.get() instanceof Request request) {
            onRequest(sender, send, request, body);
            return;
        }
        electionLog.notePossibleAnswer(new TimedMessage(send, nowNanos));
        if (message.isPresent() && message.get() instanceof Reply reply) {
            onReply(sender, send, reply, body.get(Field.IN_REPLY_TO));
        }
    }

    // ---- Requests ----

    private void onRequest(Server sender, Send send, Request request, MessageReader.Body body) {
        switch (request) {
            case RequestVote vote when !vote.isPreVote() -> onVoteRequest(sender, send, vote);
            case AppendEntries append -> onAppendEntries(sender, send, append, body.get(Field.ENTRIES));
            case RequestVote _, InstallSnapshot _ -> {} // no rule restricts sending a pre-vote or a snapshot
        }
        requestCount++;
        JsonNode msgId = body.get(Field.MSG_ID);
        onArrival.put(send.id(), () -> onRequestArrival(servers.get(send.dest()), send, request, msgId));
    }

    private void onVoteRequest(Server candidate, Send send, RequestVote request) {
        candidate.lastReplicatedEntry().ifPresent(implied -> indexBase.noteLastIndex(request.end(), implied));
        bootstrap.noteVoteRequest(candidate.id, request, canReadLogEnds());
        candidate.noteVoteRequest(request, send);
        elections.checkVoteRequest(candidate, send, request);
        electionLog.noteVoteRequest(request.term(), new TimedMessage(send, nowNanos));
    }

    private boolean canReadLogEnds() {
        return reader.hasRead(Field.LAST_LOG_INDEX) && reader.hasRead(Field.LAST_LOG_TERM);
    }

    private void onAppendEntries(Server leader, Send send, AppendEntries request, JsonNode entries) {
        bootstrap.noteAppendEntries(leader.id, request);
        if (!leader.hasLed(request.term())) {
            elections.checkOwnVoteOfLeader(leader, send, request.term());
        }
        Optional<Term> term = replication.term(request.term());
        if (term.isEmpty()) {
            logs.noteTermBeginning(request.term(), leader.logEnd());
            elections.checkMajority(send, request.term());
        } else if (!term.get().leader().equals(leader.id)) {
            // A missing majority is the cause of the second leader, so that breach must come first.
            elections.checkMajority(send, request.term());
            reportSecondLeader(term.get(), send);
        }
        boolean raisesCommitIndex = term.isEmpty() || request.leaderCommit() > term.get().leaderCommit();
        replication.checkAppendEntries(send, request, entries);
        if (raisesCommitIndex) {
            Map<String, Term.Ack> acks = replication.unconfirmedAcksBehind(request);
            acks.forEach((follower, ack) -> servers.get(follower).bindTo(ack, request.leaderCommit(), send));
        }
        leader.noteAppendEntries(request, send);
        electionLog.noteHeartbeatSent(request.term(), new TimedMessage(send, nowNanos));
    }

    private void reportSecondLeader(Term term, Send send) {
        String claim = "%s leads term %d, which %s already leads.".formatted(send.src(), term.number, term.leader());
        breaches.add(RaftRule.ELECTION_SAFETY, send, List.of(term.firstAppendEntries), claim);
    }

    private void onRequestArrival(Server receiver, Send send, Request request, JsonNode msgId) {
        receiver.receive(send, request, msgId);
        if (request instanceof AppendEntries) {
            electionLog.noteHeartbeatReceived(request.term(), new TimedMessage(send, nowNanos));
        } else if (request instanceof InstallSnapshot snapshot) {
            replication.noteSnapshotArrival(receiver.id, send, snapshot);
        }
    }

    // ---- Replies ----

    private void onReply(Server sender, Send send, Reply reply, JsonNode inReplyTo) {
        Optional<Delivery> answered = sender.inbox.takeAnswered(send, reply, inReplyTo);
        if (answered.isEmpty()) {
            onUnlinkedReply(reply);
            return;
        }
        Delivery delivery = answered.get();
        if (delivery.request().isPreVote()) {
            return;
        }

        if (reply.isAccepted()) {
            sender.noteTerm(delivery.request().term());
            onAcceptance(sender, send, reply, delivery);
        } else {
            sender.noteTerm(reply.term());
            replication.checkRefusal(sender, send, reply, delivery);
        }
    }

    /**
     * Handles a reply that could not be matched with a request. If it is a vote or an acknowledgement, a real majority
     * might now look like none, so the rule that counts such replies is suspended.
     */
    private void onUnlinkedReply(Reply reply) {
        if (reply.isAccepted()) {
            unlinkedReplyCount++;
            RaftRule rule = reply.isVote() ? RaftRule.MAJORITY_OF_VOTES : RaftRule.COMMITMENT;
            breaches.suspend(rule, "not every reply could be matched with its request");
        }
    }

    /**
     * Handles a granted vote or an acknowledgement. The sender is bound only to the part that it has confirmed, and a
     * leader may count the whole request. If a commit then depends on the rest, that binds the sender, too.
     */
    private void onAcceptance(Server sender, Send send, Reply reply, Delivery delivery) {
        checkStaleTerm(send, delivery);
        Request request = delivery.request();
        Delivery confirmed = delivery.confirmedBy(reply);
        List<Send> evidence = List.of(delivery.send(), send);
        sender.promises.noteAccepted(confirmed.request(), evidence);

        if (request instanceof RequestVote) {
            elections.checkGrantedVote(sender, send, delivery);
            onArrival.put(send.id(), () -> onVoteArrival(send, delivery));
        } else {
            replication.checkAcceptance(sender, send, confirmed);
            Term.Ack ack = new Term.Ack(request, confirmed.request().end().index(), evidence);
            onArrival.put(send.id(), () -> replication.noteAckArrival(request.term(), sender.id, ack));
        }
    }

    /** Checks that a node does not accept a request of an earlier term than one in which it has taken part. */
    private void checkStaleTerm(Send reply, Delivery delivery) {
        long requestTerm = delivery.request().term();
        Promises.Promise promise = delivery.promise();
        if (requestTerm < promise.term()) {
            String claim =
                    "%s accepts %s's request of term %d, although it has already taken part in term %d."
                            .formatted(reply.src(), reply.dest(), requestTerm, promise.term());
            breaches.add(RaftRule.STALE_TERMS, reply, Breaches.concat(promise.evidence(), delivery.send()), claim);
        }
    }

    private void onVoteArrival(Send vote, Delivery delivery) {
        String candidate = vote.dest();
        long term = delivery.request().term();
        elections.noteVoteArrival(vote, delivery);
        if (elections.hasMajority(candidate, term)) {
            electionLog.noteMajority(candidate, term, nowNanos);
        }
    }
}
