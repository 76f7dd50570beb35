package bench.report.explain.trace.timeline;

import module java.base;
import bench.history.Cause;
import bench.history.Event;
import bench.history.FaultType.Property;
import bench.history.Op;
import bench.history.Partition;
import bench.report.explain.Run;
import bench.report.graph.LinkedMessage;
import bench.report.graph.MessageGraph;

/** The events of a run in the order in which they took effect, with the bodies that its graph lacks. */
public final class Timeline {

    /** About 100 MB. Of a longer journal, only faults and the part around the proof are kept. */
    private static final long MAX_CHARACTERS = 100_000_000;

    private static final int ENTRY_CHARACTERS = 400;

    public final List<Entry> entries = new ArrayList<>();
    public final boolean isScenario;

    /** The types of message that have got a reply at least once. */
    public final Set<String> answeredTypes = new HashSet<>();

    private final MessageGraph graph;
    private final StoreModel stores = new StoreModel();
    private final Set<Op> proof;
    private final OptionalLong lastMessage;
    private final Map<Long, MessageEntry> messages = new HashMap<>();

    /** By client, the operation that it waits for. */
    private final Map<String, Op> open = new HashMap<>();

    /** By node, its last start. */
    private final Map<String, Entry.NodeChange> starts = new HashMap<>();

    private final Map<String, Entry.Fault> activeFaults = new HashMap<>();

    /** The time of each event, by its position. */
    private final long[] times;

    private Entry.Moment now = new Entry.Moment(-1, 0);
    private LogEntries logs = new LogEntries();
    private OpenCalls calls = new OpenCalls();
    private long messageCount;
    private long auditPosition = Long.MAX_VALUE;
    private long characters;
    private boolean hasProofBegun;

    /**
     * @param proof       the invocations of the operations that prove a finding
     * @param lastMessage if present, the timeline ends when this message is sent
     */
    public Timeline(Run run, Set<Op> proof, OptionalLong lastMessage) {
        this.lastMessage = lastMessage;
        this.graph = run.graph;
        this.isScenario = run.isScenario;
        this.proof = proof;
        LongStream.Builder allTimes = LongStream.builder();
        run.replay((nanos, event) -> {
            allTimes.add(nanos);
            messageCount += event instanceof Event.Send ? 1 : 0;
            if (message(lastMessage).isEmpty()) {
                now = new Entry.Moment(now.position() + 1, nanos);
                read(event);
            }
        });
        this.times = allTimes.build().toArray();
        entries.addAll(logs.entries());
        entries.sort(Comparator.comparingLong(Entry::position));
    }

    public long messageCount() {
        return messageCount;
    }

    /** Where the bench begins to ask for the final state, after all operations. */
    public long auditPosition() {
        return auditPosition;
    }

    public OpenCalls calls() {
        return calls;
    }

    /** By how much the numbers that stores gave to an operation were below the newest ones. */
    public long shortfallOf(Op invocation) {
        return stores.shortfalls.getOrDefault(invocation, Map.of()).values().stream().reduce(0L, Long::sum);
    }

    int nodeCount() {
        return starts.size();
    }

    public long endNanos() {
        return now.nanos();
    }

    public boolean endsWith(MessageEntry message) {
        return lastMessage.equals(OptionalLong.of(message.id()));
    }

    /** Whether a time lies behind its last message. */
    boolean isCutOff(long nanos) {
        return lastMessage.isPresent() && nanos > endNanos();
    }

    /** Empty if it is outside the part that is kept of a very long run. */
    public Optional<MessageEntry> message(long id) {
        return Optional.ofNullable(messages.get(id));
    }

    public Optional<MessageEntry> message(OptionalLong id) {
        return id.isPresent() ? message(id.getAsLong()) : Optional.empty();
    }

    public Optional<MessageEntry> message(Cause cause) {
        return cause instanceof Cause.Arrival(long id) ? message(id) : Optional.empty();
    }

    /** The client's request that an event serves. */
    public Optional<MessageEntry> originOf(Entry entry) {
        return message(entry.owner.request());
    }

    public Owner ownerOf(Cause cause) {
        return graph.find(cause).map(Owner::of).orElse(Owner.NONE);
    }

    /** The position of the first event at this time or later. */
    public long positionAt(long nanos) {
        int found = Arrays.binarySearch(times, nanos);
        while (found > 0 && times[found - 1] == nanos) {
            found--;
        }
        return found < 0 ? -1 - found : found;
    }

    private void read(Event event) {
        if (characters > MAX_CHARACTERS && !hasProofBegun) {
            entries.removeIf(entry -> !entry.isFault());
            messages.clear();
            calls = new OpenCalls();
            logs = new LogEntries();
            characters = 0;
        }
        switch (event) {
            case Event.Send send -> send(send);
            case Event.Recv recv -> message(recv.id()).ifPresent(this::arrive);
            case Event.Lost lost -> message(lost.id()).ifPresent(message -> lose(message, lost.why()));
            case Event.Late late ->
                    message(late.id()).ifPresent(message -> message.isLate = graph.fates.isDelay(now.position()));
            case Event.Log log -> log(log);
            case Event.Operation operation -> operate(operation);
            case Event.Fault fault -> fault(fault);
            case Event.NodeChange change -> change(change);
            case Event.PowerLoss loss -> losePower(loss);
        }
    }

    private void send(Event.Send send) {
        LinkedMessage linked = graph.get(send.id());
        MessageEntry entry =
                new MessageEntry(
                        send, linked, now, lastArrivalOf(linked.attribution().cause()), message(linked.request()));
        if (entry.request.isPresent()) {
            answer(entry.request.get(), entry);
        } else if (entry.isInit() && starts.containsKey(entry.dest)) {
            starts.get(entry.dest).init = Optional.of(entry);
        } else if (entry.isClientRequest() && linked.operation().isEmpty() && !entry.isSetup) {
            auditPosition = Math.min(auditPosition, now.position() - 1);
        }
        if (characters <= MAX_CHARACTERS
                || entry.request.isPresent()
                || entry.isToService()
                || entry.owner.isOneOf(proof)
                || endsWith(entry)) {
            characters += send.body().length();
            messages.put(send.id(), add(entry));
            calls.note(entry, originOf(entry));
            logs.sent(entry);
        }
    }

    private Optional<MessageEntry> lastArrivalOf(Cause cause) {
        return message(cause).map(first -> first.duplicate.orElse(first));
    }

    private void answer(MessageEntry request, MessageEntry reply) {
        answeredTypes.add(request.type());
        if (request.reply.isEmpty()) {
            request.reply = Optional.of(reply);
        }
        if (request.isToService()) {
            stores.apply(request.duplicate.orElse(request), reply.body());
        }
    }

    private void arrive(MessageEntry message) {
        logs.received(message);
        if (graph.fates.isOfCopy(now.position())) {
            message.duplicate = Optional.of(add(new MessageEntry(message)));
        }
        message.duplicate.orElse(message).fate = new MessageEntry.Arrived(now, graph.fates.isDelay(now.position()));
    }

    private void lose(MessageEntry message, Event.Loss why) {
        if (!graph.fates.isOfCopy(now.position())) {
            message.fate =
                    new MessageEntry.Lost(
                            now, graph.fates.isFaultless(now.position()) ? Optional.empty() : Optional.of(why));
        }
    }

    private void log(Event.Log log) {
        if (characters <= MAX_CHARACTERS
                && logs.add(
                        log,
                        () ->
                                new Entry.Log(
                                        log,
                                        now,
                                        ownerOf(log.attribution().owner()),
                                        lastArrivalOf(log.attribution().cause())))) {
            characters += log.line().length() + ENTRY_CHARACTERS;
        }
    }

    private void operate(Event.Operation event) {
        if (event.op().isInvoke()) {
            open.put(event.client(), event.op());
            hasProofBegun |= proof.contains(event.op());
        }
        calls.end(event.client());
        auditPosition = Long.MAX_VALUE;
        add(new Entry.Operation(event, now, Optional.ofNullable(open.get(event.client()))));
    }

    /** A kill or a pause ends for each node by itself. */
    private void fault(Event.Fault fault) {
        endFaults(begun -> !begun.type().has(Property.STOPS_NODE) && begun.name().equals(fault.name()));
        if (fault.begins() && !(fault.target() instanceof Partition partition && partition.isEmpty())) {
            activeFaults.put(fault.name() + fault.target().nodes(), add(new Entry.Fault(fault, now)));
        }
    }

    private void endFaults(Predicate<Event.Fault> isOver) {
        activeFaults.values().stream()
                .filter(fault -> isOver.test(fault.event))
                .forEach(fault -> fault.end = Optional.of(now));
        activeFaults.values().removeIf(fault -> fault.end.isPresent());
    }

    /** The first start of a node is no event of interest. The nemesis has its own events for kills and pauses. */
    private void change(Event.NodeChange change) {
        Entry.NodeChange entry = new Entry.NodeChange(change, now);
        endFaults(fault -> fault.isEndedBy(change));
        switch (change.state()) {
            case STARTED -> {
                if (starts.put(change.node(), entry) != null) {
                    add(entry);
                }
            }
            case DEAF, CRASHED -> add(entry);
            case KILLED, PAUSED, RESUMED -> {}
        }
    }

    /** The journal has an event for each file, but a node may have thousands. One restart gets one entry. */
    private void losePower(Event.PowerLoss loss) {
        if (!entries.isEmpty() && entries.getLast() instanceof Entry.PowerLoss last && last.isContinuedBy(loss, now)) {
            last.events.add(loss);
        } else {
            add(new Entry.PowerLoss(loss, now));
        }
    }

    private <E extends Entry> E add(E entry) {
        characters += ENTRY_CHARACTERS;
        entries.add(entry);
        return entry;
    }
}
