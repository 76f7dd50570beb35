///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../../lib/Maelstrom.java

import tools.jackson.databind.json.JsonMapper;

// level: 7d
// test 7c: --invariants raft
// test 7d: --invariants raft
//
// A safe Raft that leaves figure 2 in the ways that the obvious wordings of Raft's rules would blame. Each node draws
// its variants when it starts. Its replies have no in_reply_to.

enum Variant { NO_OP, PRE_VOTE, SNAPSHOTS, COMMITS_ON_ALL_NODES, LAZY_TERM, LATE_SENDS, CUTS_WHEN_REFUSING }

record Read(Object key) {}
record ReadOk(Object value) {}
record Write(Object key, Object value) {}
record WriteOk() {}
record Cas(Object key, Object from, Object to) {}
record CasOk() {}

record Command(String f, Object key, Object from, Object to) {}
record Entry(long term, Command command) {}
record RequestVote(long term, int lastLogIndex, long lastLogTerm, boolean preVote) {}
record Vote(long term, boolean granted, boolean preVote) {}
record AppendEntries(long term, int prevLogIndex, long prevLogTerm, List<Entry> entries, int leaderCommit) {}
record InstallSnapshot(long term, int lastIncludedIndex, long lastIncludedTerm, List<Entry> data) {}
record Appended(long term, boolean success, int match) {}
record Saved(long term, String votedFor, int from, List<Entry> entries) {}

static final Command NOTHING = new Command("read", -1, null, null);

final Set<Variant> variants = EnumSet.noneOf(Variant.class);
final List<Entry> log = new ArrayList<>(List.of(new Entry(0, NOTHING)));
final List<Object> results = new ArrayList<>(List.of("of the dummy"));
final Map<Object, Object> registers = new HashMap<>();
final Set<String> votes = new TreeSet<>();
final Set<String> preVotes = new TreeSet<>();
final Map<String, Integer> next = new TreeMap<>();
final Map<String, Integer> match = new TreeMap<>();
Maelstrom.Node node;
long term;
String votedFor;
String leader;
long electionAt;

void main() {
    Maelstrom.serve(node -> {
        this.node = node;
        Stream.of(Variant.values()).filter(_ -> node.random().nextInt(3) == 0).forEach(variants::add);
        load();
        node.on(Read.class, read -> submit(read, new Command("read", read.key(), null, null), ReadOk.class));
        node.on(Write.class, put -> submit(put, new Command("write", put.key(), null, put.value()), WriteOk.class));
        node.on(Cas.class, cas -> submit(cas, new Command("cas", cas.key(), cas.from(), cas.to()), CasOk.class));
        node.hear(RequestVote.class, this::onRequestVote);
        node.hear(Vote.class, this::onVote);
        node.hear(AppendEntries.class, this::onAppendEntries);
        node.hear(InstallSnapshot.class, (snapshot, from) -> onAppendEntries(
                new AppendEntries(snapshot.term(), 0, 0, snapshot.data(), snapshot.data().size()), from));
        node.hear(Appended.class, this::onAppended);
        postponeElection();
        node.every(100, this::tick);
    });
}

void send(String peer, Record message) {
    if (variants.contains(Variant.LATE_SENDS)) {
        node.after(1 + node.random().nextLong(8), () -> node.send(peer, message));
    } else {
        node.send(peer, message);
    }
}

void postponeElection() {
    electionAt = node.now() + 300 + node.random().nextLong(400);
}

boolean leads() {
    return node.id().equals(leader);
}

boolean isMajority(long others) {
    return others >= node.nodes().size() / 2;
}

void tick() {
    if (leads()) {
        node.peers().forEach(this::replicate);
    } else if (node.now() >= electionAt) {
        campaign(variants.contains(Variant.PRE_VOTE));
    }
}

void campaign(boolean isPreVote) {
    postponeElection();
    preVotes.clear();
    if (!isPreVote) {
        observe(term + 1);
        votedFor = node.id();
        save(log.size());
    }
    var request = new RequestVote(isPreVote ? term + 1 : term, log.size() - 1, log.getLast().term(), isPreVote);
    node.peers().forEach(peer -> send(peer, request));
}

void observe(long seen) {
    if (seen > term) {
        term = seen;
        votedFor = null;
        leader = null;
        votes.clear();
        if (!variants.contains(Variant.LAZY_TERM)) {
            save(log.size());
        }
    }
}

void onRequestVote(RequestVote request, String candidate) {
    long lastTerm = log.getLast().term();
    boolean isUpToDate = request.lastLogTerm() > lastTerm
            || request.lastLogTerm() == lastTerm && request.lastLogIndex() >= log.size() - 1;
    if (request.preVote()) {
        send(candidate, new Vote(Math.max(term, request.term()), isUpToDate && request.term() > term, true));
        return;
    }
    observe(request.term());
    boolean grants = request.term() == term && (votedFor == null || votedFor.equals(candidate)) && isUpToDate;
    if (grants) {
        votedFor = candidate;
        save(log.size());
        postponeElection();
    }
    send(candidate, new Vote(term, grants, false));
}

void onVote(Vote vote, String voter) {
    if (vote.preVote() && vote.granted()) {
        if (vote.term() == term + 1 && preVotes.add(voter) && isMajority(preVotes.size())) {
            campaign(false);
        }
        return;
    }
    observe(vote.term());
    boolean isCandidate = node.id().equals(votedFor) && leader == null;
    if (isCandidate && vote.term() == term && vote.granted() && votes.add(voter) && isMajority(votes.size())) {
        leader = node.id();
        node.peers().forEach(peer -> next.put(peer, log.size()));
        node.peers().forEach(peer -> match.put(peer, 0));
        if (variants.contains(Variant.NO_OP)) {
            append(NOTHING);
        }
        node.peers().forEach(this::replicate);
    }
}

void append(Command command) {
    log.add(new Entry(term, command));
    save(log.size() - 1);
}

void replicate(String peer) {
    int from = next.get(peer);
    int compacted = variants.contains(Variant.SNAPSHOTS) ? (results.size() - 1) / 50 * 50 : 0;
    send(peer, from <= compacted
            ? new InstallSnapshot(term, compacted, log.get(compacted).term(),
                    List.copyOf(log.subList(1, compacted + 1)))
            : new AppendEntries(term, from - 1, log.get(from - 1).term(),
                    List.copyOf(log.subList(from, Math.min(log.size(), from + 50))), results.size() - 1));
}

void onAppendEntries(AppendEntries request, String from) {
    boolean isNewLeader = leader == null || request.term() > term;
    observe(request.term());
    int index = request.prevLogIndex();
    if (request.term() == term) {
        leader = from;
        postponeElection();
    }
    if (request.term() < term || index >= log.size() || log.get(index).term() != request.prevLogTerm()) {
        if (request.term() == term && index < log.size() && variants.contains(Variant.CUTS_WHEN_REFUSING)) {
            log.subList(index, log.size()).clear();
        }
        save(log.size());
        send(from, new Appended(term, false, results.size() - 1));
        return;
    }
    int changed = Integer.MAX_VALUE;
    for (Entry entry : request.entries()) {
        if (++index >= log.size() || log.get(index).term() != entry.term()) {
            log.subList(index, log.size()).clear();
            log.add(entry);
            changed = Math.min(changed, index);
        }
    }
    if (changed < log.size() || isNewLeader) {
        save(Math.min(changed, log.size()));
    }
    commit(Math.min(request.leaderCommit(), index));
    send(from, new Appended(term, true, index));
}

void onAppended(Appended reply, String peer) {
    observe(reply.term());
    if (!leads() || reply.term() != term) {
        return;
    } else if (reply.success()) {
        match.merge(peer, reply.match(), Math::max);
    }
    next.put(peer, Math.min(log.size(), Math.max(match.get(peer), reply.match()) + 1));
    for (int index : match.values()) {
        long copies = match.values().stream().filter(other -> other >= index).count();
        if (isMajority(copies) && log.get(index).term() == term
                || copies == match.size() && variants.contains(Variant.COMMITS_ON_ALL_NODES)) {
            commit(index);
        }
    }
}

void commit(int index) {
    while (results.size() <= index) {
        results.add(perform(log.get(results.size()).command()));
    }
}

/** Returns the reply or, not thrown, the error. */
Object perform(Command command) {
    Object value = registers.get(command.key());
    if (command.f().equals("write") || command.f().equals("cas") && command.from().equals(value)) {
        registers.put(command.key(), command.to());
        return command.f().equals("write") ? new WriteOk() : new CasOk();
    } else if (value == null) {
        return new Maelstrom.RpcError(Maelstrom.Code.KEY_DOES_NOT_EXIST, "nobody has written the key");
    }
    return command.f().equals("read") ? new ReadOk(value)
            : new Maelstrom.RpcError(Maelstrom.Code.PRECONDITION_FAILED, "the value is " + value);
}

<R> R submit(Record request, Command command, Class<R> reply) {
    if (leader == null) {
        throw new Maelstrom.RpcError(Maelstrom.Code.TEMPORARILY_UNAVAILABLE, "there is no leader");
    } else if (!leads()) {
        return node.forward(leader, request, reply);
    }
    append(command);
    int index = log.size() - 1;
    long own = term;
    node.peers().forEach(this::replicate);
    if (!node.waitUntil(() -> results.size() > index, 600) || log.get(index).term() != own) {
        throw new Maelstrom.RpcError(Maelstrom.Code.TIMEOUT, "not committed in time");
    } else if (results.get(index) instanceof Maelstrom.RpcError error) {
        throw error;
    }
    return reply.cast(results.get(index));
}

void save(int from) {
    Saved saved = new Saved(term, votedFor, from, log.subList(from, log.size()));
    String line = JsonMapper.shared().writeValueAsString(saved);
    try {
        Files.writeString(node.disk().resolve(node.id()), line + "\n", StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    } catch (IOException e) {
        throw new UncheckedIOException(e);
    }
}

void load() throws IOException {
    Path file = node.disk().resolve(node.id());
    for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
        Saved saved = JsonMapper.shared().readValue(line, Saved.class);
        term = saved.term();
        votedFor = saved.votedFor();
        log.subList(saved.from(), log.size()).clear();
        log.addAll(saved.entries());
    }
}
