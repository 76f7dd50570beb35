///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Registers (levels 7c and 7d): Raft, as in figure 2 of its paper
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../Maelstrom.java

import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

// Raft (Ongaro and Ousterhout, 2014), with the names of the paper's figure 2. Guide: lib/docs/guide/raft.md
//
// maelstrom challenge 7c lib/examples/plain_raft.java
// test 7c: --invariants raft
// test 7d: --invariants raft
// test: -w lin-kv --node-count 3 --concurrency 2n --rate 30 --nemesis kill,partition --require safety --invariants raft
//
// What it does. The nodes elect a leader for a numbered term. The leader appends each request to its log, reads too,
// and copies the log to the others. When a majority stores an entry of the leader's own term, that entry is committed,
// with all before it. Every node applies the committed entries to its registers in order, and the leader answers.
//
// Why it is correct. A node votes once in a term, so a term has at most one leader. It votes only for a log that is at
// least as up to date as its own, so a leader has every committed entry. And it saves what it promises before it
// replies.
//
// What it costs. On three nodes, 4 server messages and a synced write on each node per operation, and 2 more messages
// if a follower forwards it. Requests that arrive together share their messages. An idle leader sends heartbeats.
//
// What is left out. Snapshots, changes of membership, and errors of the disk. Slow networks: a round trip must take
// less than 250 ms, and each finds only one entry in which two logs differ. Client sessions: a forwarded request that
// the network duplicates runs twice, which is not linearizable.

record Read(Object key) {}
record ReadOk(Object value) {}
record Write(Object key, Object value) {}
record WriteOk() {}
record Cas(Object key, Object from, Object to) {}
record CasOk() {}

record RequestVote(long term, String candidateId, int lastLogIndex, long lastLogTerm) {}
record RequestVoteResult(long term, boolean voteGranted) {}
record AppendEntries(long term, String leaderId, int prevLogIndex, long prevLogTerm, List<Entry> entries,
                     int leaderCommit) {}
record AppendEntriesResult(long term, boolean success) {}

record Entry(long term, Command command) {}
record Command(String kind, Object key, Object from, Object to) {}
record Saved(long currentTerm, String votedFor, int firstIndex, List<Entry> entries) {} // a line on the disk
enum Role { FOLLOWER, CANDIDATE, LEADER }

static final long HEARTBEAT_MILLIS = 100;
static final long RETRY_MILLIS = 250; // longer than a round trip
static final long ELECTION_MILLIS = 400; // longer than both together, or followers would depose a healthy leader
static final long COMMIT_MILLIS = 500; // a client waits for 1 s
static final int MAX_ENTRIES = 100; // in one message

// On disk. The log begins with a dummy, so that every real entry has one before it.
long currentTerm;
String votedFor;
final List<Entry> log = new ArrayList<>(List.of(new Entry(0, null)));

// In memory.
Maelstrom.Node node;
Maelstrom.Timer electionTimer;
Role role = Role.FOLLOWER;
String leaderId;
int commitIndex;
int lastApplied;
final Map<Object, Object> registers = new HashMap<>();
final Map<Integer, Object> results = new HashMap<>(); // by index: a reply, or an error

// On the leader, for each follower.
final Map<String, Integer> nextIndex = new HashMap<>();
final Map<String, Integer> matchIndex = new HashMap<>();

void main() {
    Maelstrom.serve(node -> {
        this.node = node;
        restore();
        node.on(RequestVote.class, this::requestVote);
        node.on(AppendEntries.class, this::appendEntries);
        node.on(Read.class, read -> serve(read, new Command("read", read.key(), null, null), ReadOk.class));
        node.on(Write.class, write -> serve(write, new Command("write", write.key(), null, write.value()),
                WriteOk.class));
        node.on(Cas.class, cas -> serve(cas, new Command("cas", cas.key(), cas.from(), cas.to()), CasOk.class));
        resetElectionTimer();
    });
}

// ---- Elections ----

/** The timeout is random, so that one candidate usually wins before the next one starts. */
void resetElectionTimer() {
    if (electionTimer != null) {
        electionTimer.cancel();
    }
    electionTimer = node.after(ELECTION_MILLIS + node.random().nextLong(ELECTION_MILLIS), this::startElection);
}

void startElection() {
    resetElectionTimer(); // a leader keeps its timer for when it is deposed
    if (role == Role.LEADER) {
        return;
    }
    role = Role.CANDIDATE;
    leaderId = null;
    currentTerm++;
    votedFor = node.id();
    saveTermAndVote();
    RequestVote request = new RequestVote(currentTerm, node.id(), lastIndex(), log.getLast().term());
    List<Boolean> votes = node.gather(node.peers(), peer -> askForVote(peer, request), this::isElectedBy);
    if (role == Role.CANDIDATE && currentTerm == request.term() && isElectedBy(votes)) {
        becomeLeader();
    }
}

/** If no reply comes, this throws, and the vote does not count. The next election asks again. */
boolean askForVote(String peer, RequestVote request) {
    RequestVoteResult result = node.rpc(peer, request, RequestVoteResult.class);
    observe(result.term());
    return result.voteGranted();
}

boolean isElectedBy(List<Boolean> votes) {
    return isMajority(1 + Collections.frequency(votes, true)); // with its own vote
}

RequestVoteResult requestVote(RequestVote request) {
    observe(request.term());
    boolean isFree = votedFor == null || votedFor.equals(request.candidateId());
    if (request.term() < currentTerm || !isFree || !isUpToDate(request)) {
        return new RequestVoteResult(currentTerm, false);
    }
    votedFor = request.candidateId();
    saveTermAndVote(); // before the reply
    resetElectionTimer();
    return new RequestVoteResult(currentTerm, true);
}

/** The election restriction: the later last term wins, and with equal terms the longer log. */
boolean isUpToDate(RequestVote request) {
    long lastTerm = log.getLast().term();
    return request.lastLogTerm() == lastTerm ? request.lastLogIndex() >= lastIndex() : request.lastLogTerm() > lastTerm;
}

/** Each of Raft's requests and results passes here first. A newer term ends whatever the node did before. */
void observe(long term) {
    if (term > currentTerm) {
        role = Role.FOLLOWER;
        leaderId = null;
        currentTerm = term;
        votedFor = null;
        saveTermAndVote();
    }
}

// ---- The log ----

void becomeLeader() {
    role = Role.LEADER;
    long term = currentTerm;
    for (String follower : node.peers()) {
        nextIndex.put(follower, lastIndex() + 1);
        matchIndex.put(follower, 0);
        node.after(0, () -> replicate(follower, term));
    }
}

/** Keeps one follower up to date for as long as this term lasts. A request without entries is a heartbeat. */
void replicate(String follower, long term) {
    while (currentTerm == term) {
        int prev = nextIndex.get(follower) - 1;
        List<Entry> entries = List.copyOf(log.subList(prev + 1, Math.min(log.size(), prev + 1 + MAX_ENTRIES)));
        AppendEntries request = new AppendEntries(term, node.id(), prev, log.get(prev).term(), entries, commitIndex);
        AppendEntriesResult result;
        try {
            result = node.rpc(follower, request, AppendEntriesResult.class, RETRY_MILLIS);
        } catch (Maelstrom.RpcError noReply) {
            continue;
        }
        observe(result.term());
        if (currentTerm != term) {
            return;
        }
        if (result.success()) {
            matchIndex.put(follower, prev + entries.size());
            nextIndex.put(follower, prev + entries.size() + 1);
            advanceCommitIndex();
            node.waitUntil(() -> nextIndex.get(follower) <= lastIndex(), HEARTBEAT_MILLIS);
        } else {
            nextIndex.put(follower, prev); // its log differs there, so try one entry earlier
        }
    }
}

AppendEntriesResult appendEntries(AppendEntries request) {
    observe(request.term());
    if (request.term() < currentTerm) {
        return new AppendEntriesResult(currentTerm, false);
    }
    role = Role.FOLLOWER;
    leaderId = request.leaderId();
    resetElectionTimer();
    if (!hasEntry(request.prevLogIndex(), request.prevLogTerm())) { // the consistency check
        return new AppendEntriesResult(currentTerm, false);
    }
    List<Entry> entries = request.entries();
    int first = request.prevLogIndex() + 1;
    int known = 0;
    while (known < entries.size() && hasEntry(first + known, entries.get(known).term())) {
        known++;
    }
    if (known < entries.size()) { // otherwise the request may be a late one, and the log must stay as it is
        log.subList(first + known, log.size()).clear();
        log.addAll(entries.subList(known, entries.size()));
        save(first + known);
    }
    commit(Math.min(request.leaderCommit(), request.prevLogIndex() + entries.size()));
    return new AppendEntriesResult(currentTerm, true);
}

boolean hasEntry(int index, long term) {
    return index <= lastIndex() && log.get(index).term() == term;
}

int lastIndex() {
    return log.size() - 1;
}

// ---- Commits ----

/** Copies count only for an entry of the leader's own term. It commits all earlier entries with it. */
void advanceCommitIndex() {
    for (int n = lastIndex(); n > commitIndex; n--) {
        if (isOnMajority(n) && log.get(n).term() == currentTerm) {
            commit(n);
            return;
        }
    }
}

boolean isOnMajority(int index) {
    return isMajority(1 + matchIndex.values().stream().filter(match -> match >= index).count()); // with the leader
}

boolean isMajority(long count) {
    return count > node.nodes().size() / 2;
}

void commit(int index) {
    commitIndex = Math.max(commitIndex, index);
    while (lastApplied < commitIndex) {
        lastApplied++;
        results.put(lastApplied, apply(log.get(lastApplied).command()));
    }
}

Object apply(Command command) {
    Object value = registers.get(command.key());
    if (command.kind().equals("write")) {
        registers.put(command.key(), command.to());
        return new WriteOk();
    } else if (!registers.containsKey(command.key())) {
        return new Maelstrom.RpcError(Maelstrom.Code.KEY_DOES_NOT_EXIST, "nobody has written " + command.key());
    } else if (command.kind().equals("read")) {
        return new ReadOk(value);
    } else if (!Objects.equals(value, command.from())) {
        return new Maelstrom.RpcError(Maelstrom.Code.PRECONDITION_FAILED, "the value is " + value);
    }
    registers.put(command.key(), command.to());
    return new CasOk();
}

// ---- Clients ----

/** The leader answers a request when its entry is applied. A follower passes the request on. */
<R> R serve(Object request, Command command, Class<R> replyType) {
    if (role != Role.LEADER) {
        if (leaderId == null) {
            throw new Maelstrom.RpcError(Maelstrom.Code.TEMPORARILY_UNAVAILABLE, "there is no leader");
        }
        return node.forward(leaderId, request, replyType);
    }
    long term = currentTerm;
    log.add(new Entry(term, command));
    int index = lastIndex();
    save(index);
    advanceCommitIndex(); // a single node is its own majority
    boolean isApplied = node.waitUntil(() -> lastApplied >= index, COMMIT_MILLIS);
    if (!isApplied || !hasEntry(index, term)) { // another leader may have replaced the entry
        throw new Maelstrom.RpcError(Maelstrom.Code.TIMEOUT, "the request is not committed yet, and may never be");
    }
    if (results.get(index) instanceof Maelstrom.RpcError error) {
        throw error;
    }
    return replyType.cast(results.get(index));
}

// ---- Restarts ----

/** Returns when the term, the vote, and the log from this index on are on the disk. */
void save(int firstIndex) {
    Saved saved = new Saved(currentTerm, votedFor, firstIndex, log.subList(firstIndex, log.size()));
    try { // a kill can leave half a line, so each begins with a line end
        Files.writeString(file(), "\n" + JsonMapper.shared().writeValueAsString(saved),
                StandardOpenOption.CREATE, StandardOpenOption.APPEND, StandardOpenOption.DSYNC);
    } catch (IOException e) {
        throw new UncheckedIOException(e);
    }
}

void saveTermAndVote() {
    save(log.size());
}

void restore() throws IOException {
    byte[] bytes = Files.exists(file()) ? Files.readAllBytes(file()) : new byte[0];
    for (String line : new String(bytes, StandardCharsets.UTF_8).split("\n")) {
        try {
            Saved saved = JsonMapper.shared().readValue(line, Saved.class);
            currentTerm = saved.currentTerm();
            votedFor = saved.votedFor();
            log.subList(saved.firstIndex(), log.size()).clear();
            log.addAll(saved.entries());
        } catch (JacksonException incomplete) {
            // The line is the empty first one, or a kill has cut it off. No reply has depended on it.
        }
    }
}

Path file() {
    return node.disk().resolve(node.id());
}
