package bench.report.explain.trace;

import module java.base;
import bench.history.Event;
import bench.history.FaultTarget;
import bench.history.Journal;
import bench.history.Op;
import bench.history.Partition;
import bench.net.Message;
import tools.jackson.databind.JsonNode;

/**
 * The events of a run, linked by cause and by {@code in_reply_to}. A node's turn begins when something reaches it. What
 * it sends or logs at that same moment, before anybody else acts, has this cause. So only virtual time shows causes.
 */
final class Timeline implements Journal {

    /** About 100 MB. Of a longer journal, only faults and the part around the proof are kept. */
    private static final long MAX_CHARACTERS = 100_000_000;
    private static final int ENTRY_CHARACTERS = 400;

    /** A scenario also fixes the time of a message that comes early. */
    private static final long MIN_DELAY_NANOS = 1_000_000;

    private static final Set<String> SETUP = Set.of("init", "topology");
    private static final Pattern ERROR = Pattern.compile("(?i)error|exception|^\\[handler]"
            + "|\\b(?:err\\b|fail|fatal|panic|cannot|can't|could not|couldn't|unable to)");

    /** Libraries log each message, which the journal has already. Indented lines are stack traces. */
    private static final Pattern NOISE = Pattern.compile("(?i)$|\\s|\\[error-reply (?!n\\d+ 1[02]])"
            + "|Exception in thread .*:$|[^{]*\\b(?:received|sent|sending|recv|got)\\b:? *\\{");

    /** In the order in which they took effect. */
    final List<Entry> entries = new ArrayList<>();
    final Map<Long, Entry> messages = new HashMap<>();
    final StoreModel stores = new StoreModel();
    long messageCount;
    /** Where the bench begins to ask for the final state, after all operations. */
    long auditPosition = Long.MAX_VALUE;

    /** The types of message that have got a reply at least once. */
    final Set<String> answeredTypes = new HashSet<>();
    long endNanos;

    private final Set<Op> proof;
    private final Map<List<String>, Entry> requests = new HashMap<>();
    /** By client, the operation that it waits for. */
    private final Map<String, Op> open = new HashMap<>();
    /** By node, its last start. */
    private final Map<String, Entry> starts = new HashMap<>();
    private final Map<List<String>, Long> newestArrivals = new HashMap<>();
    private final Map<String, Entry> activeFaults = new HashMap<>();
    private final Map<String, Entry> lastCalls = new HashMap<>();
    private Entry turn;
    private long position = -1;
    private long characters;
    private boolean hasProofBegun;

    /** @param proof the invocations of the operations that prove a finding */
    Timeline(Consumer<Journal> events, Set<Op> proof) {
        this.proof = proof;
        events.accept(this);
        entries.sort(Comparator.comparingLong(entry -> entry.position));
    }

    int nodeCount() {
        return starts.size();
    }

    /** The position of the first entry that took effect later than this. */
    long positionAfter(long nanos) {
        int index = indexAfter(nanos);
        return index < entries.size() ? entries.get(index).position : position + 1;
    }

    /** The entries that took effect at this time. */
    List<Entry> at(long nanos) {
        return entries.subList(indexAfter(nanos - 1), indexAfter(nanos));
    }

    private int indexAfter(long nanos) {
        return -1 - Collections.binarySearch(entries, null, (entry, _) -> entry.nanos <= nanos ? -1 : 1);
    }

    @Override
    public void record(long nanos, Event event) {
        position++;
        endNanos = nanos;
        if (characters > MAX_CHARACTERS && !hasProofBegun) {
            entries.removeIf(entry -> !entry.isFault());
            messages.clear();
            requests.clear();
            characters = 0;
        }
        switch (event) {
            case Event.Send send -> send(nanos, send);
            case Event.Recv recv -> turn = messages.containsKey(recv.id()) ? arrive(nanos, recv.id()) : null;
            case Event.Lost(long id, _, _, var why) when messages.get(id) instanceof Entry lost && !lost.hasArrived ->
                    moveHere(lost, nanos).loss = why == Event.Cause.DEAD && !isKilled(lost.dest) ? null : why;
            case Event.Late late when messages.containsKey(late.id()) ->
                    messages.get(late.id()).isLate = late.untilNanos() - nanos >= MIN_DELAY_NANOS;
            case Event.Log log when !NOISE.matcher(log.line()).lookingAt() -> log(nanos, log);
            case Event.Operation operation -> operate(nanos, operation);
            case Event.Fault fault -> fault(nanos, fault);
            case Event.NodeChange change -> change(nanos, change);
            default -> { }
        }
    }

    private void send(long nanos, Event.Send send) {
        messageCount++;
        Entry entry = inTurn(send, send.src(), send.dest(), nanos);
        JsonNode body = entry.body();
        entry.type = body.path("type").asString("");
        entry.wantsReply = body.hasNonNull("msg_id") && !body.hasNonNull("in_reply_to")
                && !(Message.isClient(send.claimedSrc()) && !Message.isClient(send.src()));
        entry.request = requests.get(key(send.dest(), send.src(), body.path("in_reply_to")));
        if (entry.request != null) {
            entry.belongTo(entry.request);
            entry.isSetup = entry.request.isSetup;
            answeredTypes.add(entry.request.type);
            entry.request.reply = Objects.requireNonNullElse(entry.request.reply, entry);
        } else if (Message.isClient(send.src())) {
            entry.origin = entry;
            entry.operation = open.get(send.src());
            entry.isSetup = entry.operation == null && SETUP.contains(entry.type);
            entry.interrupted = Optional.ofNullable(lastCalls.get(send.dest()))
                    .filter(call -> call.loss == null && (call.reply == null || !call.reply.hasArrived)).orElse(null);
            if (starts.get(send.dest()) instanceof Entry start && entry.type.equals("init")) {
                start.reply = entry;
            } else if (entry.operation == null && !entry.isSetup) {
                auditPosition = Math.min(auditPosition, position - 1);
            }
        }
        if (entry.request != null && entry.request.isToService()) {
            stores.apply(entry.cause != null && entry.cause.isCopy ? entry.cause : entry.request, body);
        }
        if (characters <= MAX_CHARACTERS || entry.request != null || entry.isToService()
                || proof.contains(entry.operation)) {
            characters += send.body().length();
            messages.put(send.id(), add(entry));
            if (entry.wantsReply) {
                lastCalls.put(send.src(), entry);
                requests.put(key(send.claimedSrc(), send.dest(), body.path("msg_id")), entry);
            }
        }
    }

    /** Any node may answer a client, if the request was forwarded in the client's name. */
    private static List<String> key(String asker, String asked, JsonNode msgId) {
        return List.of(asker, Message.isClient(asker) ? "" : asked, msgId.asString(""));
    }

    /** At the end the bench stops all nodes, which is no fault. */
    private boolean isKilled(String node) {
        return activeFaults.containsKey("kill" + List.of(node));
    }

    private Entry arrive(long nanos, long id) {
        Entry entry = messages.get(id).hasArrived ? add(messages.get(id).copy()) : messages.get(id);
        entry.hasArrived = true;
        entry.isOvertaken = newestArrivals.merge(List.of(entry.src, entry.dest), id, Math::max) > id;
        entry.loss = null; // that was its duplicate
        return moveHere(entry, nanos);
    }

    private Entry moveHere(Entry entry, long nanos) {
        entry.position = position;
        entry.nanos = nanos;
        return entry;
    }

    /** The lines that directly follow an error are mostly its details. */
    private void log(long nanos, Event.Log log) {
        Entry entry = inTurn(log, log.node(), log.node(), nanos);
        Entry last = entries.isEmpty() ? entry : entries.getLast();
        boolean isDetail = last.isError() && !last.isMessage() && last.nanos == nanos && last.src.equals(entry.src);
        if (!isDetail && characters <= MAX_CHARACTERS) {
            characters += log.line().length();
            add(entry).type = ERROR.matcher(log.line()).find() ? "error" : "";
        }
    }

    private void operate(long nanos, Event.Operation event) {
        Entry entry = add(new Entry(event, event.client(), event.node(), position, nanos));
        if (event.op().isInvoke()) {
            open.put(event.client(), event.op());
            hasProofBegun |= proof.contains(event.op());
        }
        auditPosition = Long.MAX_VALUE;
        entry.operation = event.op().isInvoke() ? event.op() : open.remove(event.client());
    }

    /** A kill or a pause ends for each node by itself. */
    private void fault(long nanos, Event.Fault fault) {
        Entry entry = new Entry(fault, "", "", position, nanos);
        entry.type = fault.fault();
        boolean isOutage = fault.target() instanceof FaultTarget.Nodes hit && !hit.nodes().isEmpty();
        Optional.ofNullable(activeFaults.remove(entry.type)).ifPresent(previous -> previous.end = entry);
        if (fault.begins() && !(fault.target() instanceof Partition partition && partition.isEmpty())) {
            activeFaults.put(isOutage ? entry.type + fault.target().nodes() : entry.type, add(entry));
        }
    }

    /** The first start of a node is no event of interest. The nemesis has its own events for kills and pauses. */
    private void change(long nanos, Event.NodeChange change) {
        Entry entry = inTurn(change, change.node(), change.node(), nanos);
        entry.type = change.state().name();
        turn = null;
        if (change.state() == Event.State.STARTED || change.state() == Event.State.RESUMED) {
            String outage = (change.state() == Event.State.STARTED ? "kill" : "pause") + List.of(change.node());
            Optional.ofNullable(activeFaults.remove(outage)).ifPresent(fault -> fault.end = entry);
        }
        switch (change.state()) {
            case STARTED -> Optional.ofNullable(starts.put(change.node(), entry)).ifPresent(_ -> add(entry));
            case DEAF, CRASHED -> add(entry);
            case KILLED, PAUSED, RESUMED -> { }
        }
    }

    private Entry inTurn(Event event, String actor, String dest, long nanos) {
        Entry entry = new Entry(event, actor, dest, position, nanos);
        if (turn != null && turn.nanos == nanos && turn.dest.equals(actor) && !Message.isClient(actor)) {
            entry.cause = turn;
            entry.belongTo(turn);
        } else {
            turn = null;
        }
        return entry;
    }

    private Entry add(Entry entry) {
        characters += ENTRY_CHARACTERS;
        entries.add(entry);
        return entry;
    }
}
