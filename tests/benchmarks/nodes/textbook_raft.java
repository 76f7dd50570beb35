///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../../lib/Maelstrom.java ../../../lib/examples/Registers.java ../../../lib/examples/Log.java

import tools.jackson.databind.json.JsonMapper;

// level: 7d
//
// Raft as figure 2 of its paper has it, with a disk and without leases. RaftBug.java puts one bug at a time into it.

record Campaign(long term, int size, long lastTerm) {}
record Ballot(long term, boolean isFor) {}
record Entries(long term, int start, long termBefore, List<Log.Entry> entries, int committed) {}
record Receipt(long term, int size) {}
/** A line on the disk. */
record Saved(long term, String votedFor, int start, List<Log.Entry> entries) {}

final long timeoutMillis = 200;
final Log log = new Log();
final Registers registers = new Registers();
final Set<String> supporters = new HashSet<>();
final Map<String, Integer> copied = new TreeMap<>();
final Map<String, Object> replies = new HashMap<>();
Maelstrom.Node node;
Path file;
long term;
String votedFor;
String leader;
int committed;
long campaignAt;

void persist(int start, List<Log.Entry> entries) throws IOException {
    log.merge(start, entries);
    Files.writeString(file, JsonMapper.shared().writeValueAsString(new Saved(term, votedFor, start, entries)) + "\n",
            StandardOpenOption.CREATE, StandardOpenOption.APPEND);
}

void recover() throws IOException {
    for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
        Saved saved = JsonMapper.shared().readValue(line, Saved.class);
        term = saved.term();
        votedFor = saved.votedFor();
        log.merge(saved.start(), saved.entries());
    }
}

/** Follows a newer term, and tells whether a message is of the present one. */
boolean isCurrent(long other) throws IOException {
    if (other > term) {
        term = other;
        votedFor = leader = null;
        supporters.clear();
        persist(0, List.of());
    }
    return other == term;
}

void postpone() {
    campaignAt = node.now() + timeoutMillis + node.random().nextLong(timeoutMillis);
}

void onTimer() throws IOException {
    if (node.id().equals(leader)) {
        postpone();
        node.peers().forEach(this::offer);
    } else if (node.now() >= campaignAt) {
        postpone();
        isCurrent(term + 1);
        votedFor = node.id();
        persist(0, List.of());
        node.nodes().forEach(to -> node.send(to, new Campaign(term, log.size(), log.termAt(log.size()))));
    }
    node.after(node.random().nextLong(timeoutMillis / 2), this::onTimer);
}

void onCampaign(Campaign campaign, String from) throws IOException {
    boolean isFor = isCurrent(campaign.term()) && (votedFor == null || votedFor.equals(from))
            && log.isCoveredBy(campaign.size(), campaign.lastTerm());
    if (isFor) {
        votedFor = from;
        persist(0, List.of());
        postpone();
    }
    node.send(from, new Ballot(term, isFor));
}

void onBallot(Ballot ballot, String from) throws IOException {
    if (isCurrent(ballot.term()) && ballot.isFor() && leader == null && supporters.add(from)
            && supporters.size() > node.nodes().size() / 2) {
        leader = node.id();
        copied.clear();
        node.peers().forEach(this::offer);
    }
}

void offer(String peer) {
    int start = Math.min(log.size(), copied.getOrDefault(peer, log.size()));
    node.send(peer, new Entries(term, start, log.termAt(start), log.from(start), committed));
}

void onEntries(Entries offer, String from) throws IOException {
    int shared = committed;
    if (isCurrent(offer.term())) {
        leader = from;
        postpone();
        if (log.beginsAs(offer.start(), offer.termBefore())) {
            if (!offer.entries().isEmpty()) {
                persist(offer.start(), offer.entries());
            }
            shared = offer.start() + offer.entries().size();
            commit(Math.min(shared, offer.committed()));
        }
    }
    node.send(from, new Receipt(term, shared));
}

void onReceipt(Receipt receipt, String from) throws IOException {
    if (isCurrent(receipt.term()) && node.id().equals(leader)) {
        copied.merge(from, Math.min(receipt.size(), log.size()), Math::max);
        countCopies(copied.get(from));
    }
}

void countCopies(int size) {
    long copies = 1 + copied.values().stream().filter(other -> other >= size).count();
    if (copies > node.nodes().size() / 2 && log.termAt(size) == term) {
        commit(size);
    }
}

void commit(int size) {
    for (; committed < size; committed++) {
        replies.put(log.command(committed).id(), registers.perform(log.command(committed).request()));
    }
}

void onCommand(Log.Command command, String from) throws IOException {
    if (node.id().equals(leader)) {
        persist(log.size(), List.of(new Log.Entry(term, command)));
        countCopies(log.size());
    }
}

Object answer(Registers.Request request) {
    if (leader == null) {
        return new Maelstrom.RpcError(Maelstrom.Code.TEMPORARILY_UNAVAILABLE, "there is no leader");
    }
    String id = Long.toHexString(node.random().nextLong());
    node.send(leader, new Log.Command(id, request));
    return node.waitUntil(() -> replies.containsKey(id), 500) ? replies.remove(id)
            : new Maelstrom.RpcError(Maelstrom.Code.TIMEOUT, "it may still be committed");
}

void main() {
    Maelstrom.serve(node -> {
        this.node = node;
        file = node.disk().resolve(node.id());
        recover();
        postpone();
        Registers.serve(node, this::answer);
        node.hear(Log.Command.class, this::onCommand);
        node.hear(Campaign.class, this::onCampaign);
        node.hear(Ballot.class, this::onBallot);
        node.hear(Entries.class, this::onEntries);
        node.hear(Receipt.class, this::onReceipt);
        onTimer();
    });
}
