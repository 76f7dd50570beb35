package bench.check.raft;

import module java.base;
import bench.check.Violation;
import bench.check.raft.ElectionLog.Sent;
import bench.check.raft.FieldCensus.Kind;
import bench.check.raft.RaftMessage.AppendEntries;
import bench.check.raft.RaftMessage.InstallSnapshot;
import bench.check.raft.RaftMessage.Reply;
import bench.check.raft.RaftMessage.Request;
import bench.check.raft.RaftMessage.RequestVote;
import bench.check.raft.Server.Delivery;
import bench.history.Event;
import bench.history.Event.Send;
import bench.history.FaultType.Property;
import bench.history.Journal;
import bench.history.Op;
import bench.history.format.Json;
import tools.jackson.databind.JsonNode;

/**
 * Checks Raft's rules on the messages between the nodes of one run.
 *
 * <p>A message binds its sender from the moment at which it is sent, and counts for its receiver once it is delivered.
 * A yes means what its request has asked, whatever it says itself. Where the messages leave a doubt, the node is taken
 * to be correct. This class follows the messages, and {@link Elections} and {@link Replication} have the rules.
 * {@link ElectionLog}, {@link FieldCensus} and {@link IndexBaseDetector} only gather facts for warnings and advice.
 */
public final class RaftChecker implements Journal {

    private final Map<String, Server> servers = new LinkedHashMap<>();
    private final MessageReader reader = new MessageReader();
    private final Breaches breaches = new Breaches(reader, () -> this.nanos, this::operationsBehindLogs);
    private final Logs logs = new Logs();
    private final IndexBaseDetector indexBase = new IndexBaseDetector();
    private final ElectionLog electionLog = new ElectionLog();
    private final FieldCensus census = new FieldCensus();

    /** By type, what the first message was meant to be that the reader did not recognize. */
    private final Map<String, Optional<Kind>> kindsOfUnread = new HashMap<>();

    private final Elections elections;
    private final Replication replication;

    /** By message, what its delivery does. */
    private final Map<Long, Runnable> deliveries = new HashMap<>();

    private long nanos;
    private long lastId;
    private long requests;
    private long unlinkedReplies;

    public RaftChecker(List<String> nodes) {
        nodes.forEach(node -> servers.put(node, new Server(node, logs)));
        this.elections = new Elections(nodes.size(), indexBase, breaches);
        this.replication = new Replication(nodes.size(), logs, indexBase, breaches);
    }

    /** The first message that has broken a rule. Ask at the end of a run, when it is known which rules count. */
    public Optional<Violation> violation() {
        return breaches.violation();
    }

    /** Whether it has recognized an {@code append_entries}. Without one, hardly any rule applies. */
    public boolean hasSeenLeader() {
        return replication.hasSeenLeader();
    }

    /** How many messages it has recognized as requests of Raft. */
    public long requests() {
        return requests;
    }

    /** How many votes and acknowledgements it could not match with a request. */
    public long unlinkedReplies() {
        return unlinkedReplies;
    }

    /** By reason, the titles of the rules that it has stopped checking. */
    public Map<String, List<String>> suspensions() {
        return rulesBy(breaches::whySuspended);
    }

    /** By a field that no message has had, the titles of the other rules that it could not check. */
    public Map<String, List<String>> missingFields() {
        return rulesBy(rule -> breaches.missingField(rule).filter(_ -> breaches.whySuspended(rule).isEmpty()));
    }

    private static Map<String, List<String>> rulesBy(Function<RaftRule, Optional<String>> reason) {
        Map<String, List<String>> titles = new LinkedHashMap<>();
        for (RaftRule rule : RaftRule.values()) {
            reason.apply(rule).ifPresent(key -> titles.computeIfAbsent(key, _ -> new ArrayList<>()).add(rule.title));
        }
        return titles;
    }

    /** For each kind of message that it can read only in part, the fields that are there and those that it needs. */
    public List<String> unreadFields() {
        return census.describeUnread();
    }

    public boolean readsTerms() {
        return !census.isUnread(FieldCensus.Kind.REQUEST_VOTE, Field.TERM)
                && !census.isUnread(FieldCensus.Kind.APPEND_ENTRIES, Field.TERM);
    }

    /** Whether it can tell that a candidate has a majority, even if no heartbeat follows. */
    public boolean readsVotes() {
        return readsTerms() && !census.isUnread(FieldCensus.Kind.VOTE, Field.VOTE_GRANTED);
    }

    public ElectionLog electionLog() {
        return electionLog;
    }

    public RaftTable table() {
        return RaftTable.of(states(), logs);
    }

    public SequencedMap<String, ServerState> states() {
        SequencedMap<String, ServerState> states = new LinkedHashMap<>();
        servers.forEach((node, server) -> states.put(node, server.state()));
        return states;
    }

    /** The index before the first entry of a log. */
    public long baseIndex() {
        return logs.baseIndex();
    }

    /** By term, the term and the index of the entry after which it begins. These and its last entry give a log. */
    public Map<Long, List<Long>> beginningsOfTerms() {
        return logs.beginnings();
    }

    private List<Op> operationsBehindLogs() {
        return servers.values().stream()
                .flatMap(server -> replication.operationsBehind(server.last()))
                .distinct()
                .sorted(Comparator.comparingInt(Op::index))
                .toList();
    }

    @Override
    public void record(long eventNanos, Event event) {
        nanos = eventNanos;
        switch (event) {
            case Send send when isBetweenServers(send) -> send(servers.get(send.src()), send);
            case Event.Recv recv -> deliveries.getOrDefault(recv.id(), () -> {}).run();
            case Event.NodeChange(String node, Event.State state, _) when state == Event.State.KILLED ->
                    servers.get(node).kill(lastId);
            case Event.NodeChange(String node, Event.State state, _) when state == Event.State.STARTED ->
                    servers.get(node).start();
            case Event.Operation operation when operation.op().isInvoke() -> breaches.noteOperation(operation.op());
            // The kills at the end of a run are no fault, and leave the roles as they are.
            case Event.Fault fault when fault.begins() && fault.type().has(Property.LOSES_MEMORY) ->
                    fault.target().nodes().forEach(node -> servers.get(node).goDown());
            default -> {}
        }
    }

    private boolean isBetweenServers(Send send) {
        return servers.containsKey(send.src()) && servers.containsKey(send.dest()) && !send.src().equals(send.dest());
    }

    private void send(Server sender, Send send) {
        lastId = send.id();
        JsonNode json = Json.tree(send.body());
        MessageReader.Body body = reader.read(json);
        Optional<RaftMessage> message = body.message();
        takeCensus(sender, send, json, body, message);
        if (message.filter(Request.class::isInstance).isEmpty()) {
            electionLog.answer(new Sent(send, nanos));
        }
        message.ifPresent(known -> send(sender, send, known, body));
    }

    private void takeCensus(
            Server sender, Send send, JsonNode json, MessageReader.Body body, Optional<RaftMessage> message) {
        String type = body.get(Field.TYPE).asString("");
        Optional<Kind> kind =
                message.isPresent()
                        ? Kind.of(message.get())
                        : kindsOfUnread.computeIfAbsent(
                                type,
                                _ -> Kind.ofUnread(type, sender.unanswered(send.dest(), body.get(Field.IN_REPLY_TO))));
        kind.ifPresent(known -> census.add(known, type, json));
        JsonNode entries = body.get(Field.ENTRIES);
        if (kind.equals(Optional.of(Kind.APPEND_ENTRIES)) && entries.isArray() && !entries.isEmpty()) {
            census.add(Kind.ENTRY, "an entry", entries.get(entries.size() - 1));
        }
    }

    private void send(Server sender, Send send, RaftMessage message, MessageReader.Body body) {
        switch (message) {
            case Reply reply -> reply(sender, send, reply, body.get(Field.IN_REPLY_TO));
            case RequestVote request when !request.isPreVote() -> campaign(sender, send, request);
            case AppendEntries request -> lead(sender, send, request, body.get(Field.ENTRIES));
            case RequestVote _, InstallSnapshot _ -> {}
        }
        if (message instanceof Request request) {
            requests++;
            JsonNode msgId = body.get(Field.MSG_ID);
            deliveries.put(send.id(), () -> deliver(servers.get(send.dest()), send, request, msgId));
        }
    }

    private void campaign(Server candidate, Send send, RequestVote request) {
        candidate.lastShownEntry().ifPresent(implied -> indexBase.noteLastIndex(request.end(), implied));
        candidate.campaign(request, send);
        elections.ask(candidate, send, request);
        electionLog.ask(request.term(), new Sent(send, nanos));
    }

    private void lead(Server leader, Send send, AppendEntries request, JsonNode entries) {
        Optional<Term> term = replication.term(request.term());
        if (term.isEmpty()) {
            logs.noteBeginning(request.term(), leader.last());
            elections.checkMajority(send, request.term());
        } else if (!term.get().leader().equals(leader.id)) {
            elections.checkMajority(send, request.term()); // which tells the cause, if it is broken
            breaches.add(
                    RaftRule.ELECTION_SAFETY,
                    send,
                    List.of(term.get().first),
                    "%s leads term %d, which %s already leads."
                            .formatted(leader.id, request.term(), term.get().leader()));
        }
        replication.append(send, request, entries);
        leader.lead(request, send);
        electionLog.lead(request.term(), new Sent(send, nanos));
    }

    private void deliver(Server receiver, Send send, Request request, JsonNode msgId) {
        receiver.receive(send, request, msgId);
        if (request instanceof AppendEntries) {
            electionLog.hear(request.term(), new Sent(send, nanos));
        } else if (request instanceof InstallSnapshot snapshot) {
            replication.install(receiver.id, send, snapshot);
        }
    }

    private void reply(Server sender, Send send, Reply reply, JsonNode inReplyTo) {
        Optional<Delivery> asked = sender.answer(send, reply, inReplyTo);
        if (asked.isEmpty() && reply.isYes()) {
            unlinkedReplies++;
            breaches.suspend(
                    reply.isVote() ? RaftRule.MAJORITY_OF_VOTES : RaftRule.COMMITMENT,
                    "not every reply could be matched with its request");
        } else if (asked.isPresent() && !asked.get().request().isPreVote()) {
            sender.noteTerm(reply.isYes() ? asked.get().request().term() : reply.term());
            if (reply.isYes()) {
                agree(sender, send, asked.get());
            } else {
                replication.refuse(sender, send, reply, asked.get());
            }
        }
    }

    private void agree(Server sender, Send send, Delivery asked) {
        Request request = asked.request();
        boolean isStale = request.term() < asked.promise().term();
        if (isStale) {
            breaches.add(
                    RaftRule.STALE_TERMS,
                    send,
                    Breaches.concat(asked.promise().evidence(), asked.send()),
                    "%s accepts %s's request of term %d, although it has already taken part in term %d."
                            .formatted(sender.id, send.dest(), request.term(), asked.promise().term()));
        }
        List<Send> evidence = List.of(asked.send(), send);
        sender.promise(request, evidence);
        if (request instanceof RequestVote) {
            elections.grant(sender, send, asked);
            deliveries.put(send.id(), () -> receiveVote(send, asked));
            return;
        }
        replication.accept(sender, send, asked);
        deliveries.put(
                send.id(),
                () -> replication.count(request.term(), sender.id, new Term.Ack(request.end().index(), evidence)));
    }

    private void receiveVote(Send vote, Delivery asked) {
        elections.receive(vote, asked);
        if (elections.hasMajority(vote.dest(), asked.request().term())) {
            electionLog.win(vote.dest(), asked.request().term(), nanos);
        }
    }
}
