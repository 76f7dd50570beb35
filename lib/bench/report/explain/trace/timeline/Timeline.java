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

/**
 * The events of a run as a list of {@link Entry} objects, in the order in which they took effect.
 *
 * <p>The constructor reads the run's journal once. The journal has separate events for the sending and the arrival of
 * a message, or for the start and the end of a fault. The timeline has one entry for each message or fault. Unlike the
 * run's {@link MessageGraph}, it also keeps the bodies of messages.
 *
 * <p>The bodies of a long run may not fit into memory, so the timeline has a size limit. If the limit is exceeded
 * before the first operation of the proof (the operations that a finding names as evidence), everything but the faults
 * is discarded. If it is exceeded later, log lines are skipped, and so are the messages that the trace is least likely
 * to need.
 */
public final class Timeline {

    /** The size limit, in characters, which amounts to about 100 MB of memory. */
    private static final long MAX_CHARACTERS = 100_000_000;

    /** What each entry counts towards the size limit, in addition to its text. */
    private static final int ENTRY_CHARACTERS = 400;

    public final List<Entry> entries = new ArrayList<>();

    /** Whether the user or the shrinker has chosen each fault of the run. */
    public final boolean isScenario;

    /** The types of message that have got a reply at least once. */
    public final Set<String> answeredTypes = new HashSet<>();

    private final MessageGraph graph;
    private final Set<Op> proof;
    private final OptionalLong lastMessage;
    private final StoreModel stores = new StoreModel();
    private final Map<Long, MessageEntry> messagesById = new HashMap<>();

    /** By client, the invocation of its latest operation. */
    private final Map<String, Op> latestInvocations = new HashMap<>();

    /** By node, its latest start. */
    private final Map<String, Entry.NodeChange> latestStarts = new HashMap<>();

    /** The faults that have not ended yet, by name and target. */
    private final Map<String, Entry.Fault> activeFaults = new HashMap<>();

    /** The time of each event of the journal, by its position. */
    private final long[] eventNanos;

    /** The position and time of the event that is being read. In the end, those of the timeline's last event. */
    private Entry.Moment now = new Entry.Moment(-1, 0);

    private LogEntries logs = new LogEntries();
    private OpenCalls calls = new OpenCalls();
    private long messageCount;
    private long auditPosition = Long.MAX_VALUE;
    private long sizeInCharacters;

    /** Whether an operation of the proof has been invoked. From then on, no entry is discarded. */
    private boolean hasProofBegun;

    /**
     * Reads the journal of a run.
     *
     * @param proof       the invocations of the operations that prove a finding
     * @param lastMessage if present, the timeline ends when the message with this number is sent
     */
    public Timeline(Run run, Set<Op> proof, OptionalLong lastMessage) {
        this.lastMessage = lastMessage;
        this.graph = run.graph;
        this.isScenario = run.isScenario;
        this.proof = proof;

        LongStream.Builder times = LongStream.builder();
        run.replay((nanos, event) -> {
            times.add(nanos);
            if (event instanceof Event.Send) {
                messageCount++;
            }
            boolean isPastLastMessage = message(lastMessage).isPresent();
            if (!isPastLastMessage) {
                now = new Entry.Moment(now.position() + 1, nanos);
                read(event);
            }
        });
        this.eventNanos = times.build().toArray();

        entries.addAll(logs.entries());
        entries.sort(Comparator.comparingLong(Entry::position));
    }

    /** Returns how many messages the whole run has, including those that the timeline leaves out. */
    public long messageCount() {
        return messageCount;
    }

    /**
     * Returns the position of the last event before the audit, in which the bench asks for the nodes' final state after
     * all operations. {@link Long#MAX_VALUE} if the run has no audit.
     */
    public long auditPosition() {
        return auditPosition;
    }

    public OpenCalls calls() {
        return calls;
    }

    /** Returns by how much the numbers that an operation read from key-value stores were below the newest ones. */
    public long shortfallOf(Op invocation) {
        return stores.shortfallOf(invocation);
    }

    int nodeCount() {
        return latestStarts.size();
    }

    public long endNanos() {
        return now.nanos();
    }

    /** Whether this is the {@code lastMessage}, with whose sending the timeline ends. */
    public boolean endsWith(MessageEntry message) {
        return lastMessage.equals(OptionalLong.of(message.id()));
    }

    /** Whether the timeline ends early, with its {@code lastMessage}, and this time is after that end. */
    boolean isCutOff(long nanos) {
        return lastMessage.isPresent() && nanos > endNanos();
    }

    /** Returns the message with this number. Empty if the timeline has left it out. */
    public Optional<MessageEntry> message(long id) {
        return Optional.ofNullable(messagesById.get(id));
    }

    public Optional<MessageEntry> message(OptionalLong id) {
        return id.isPresent() ? message(id.getAsLong()) : Optional.empty();
    }

    /** Returns the message whose arrival is this cause. Empty for other causes, such as a timer. */
    public Optional<MessageEntry> message(Cause cause) {
        return cause instanceof Cause.Arrival(long id) ? message(id) : Optional.empty();
    }

    /** Returns the client's request that an event serves. */
    public Optional<MessageEntry> originOf(Entry entry) {
        return message(entry.owner.request());
    }

    /** Returns the owner of the message whose arrival is this cause, or no owner for other causes. */
    public Owner ownerOf(Cause cause) {
        return graph.find(cause).map(Owner::of).orElse(Owner.NONE);
    }

    /** Returns the position of the first event at this time or later. */
    public long positionAt(long nanos) {
        int index = Arrays.binarySearch(eventNanos, nanos);
        if (index < 0) {
            return -1 - index; // the insertion point
        }
        while (index > 0 && eventNanos[index - 1] == nanos) {
            index--;
        }
        return index;
    }

    private void read(Event event) {
        if (isOverSizeLimit() && !hasProofBegun) {
            discardAllButFaults();
        }
        switch (event) {
            case Event.Send send -> readSend(send);
            case Event.Recv recv -> message(recv.id()).ifPresent(this::noteArrival);
            case Event.Lost lost -> message(lost.id()).ifPresent(message -> noteLoss(message, lost.why()));
            case Event.Late late -> message(late.id()).ifPresent(this::noteDelay);
            case Event.Log log -> readLog(log);
            case Event.Operation operation -> readOperation(operation);
            case Event.Fault fault -> readFault(fault);
            case Event.NodeChange change -> readNodeChange(change);
            case Event.PowerLoss loss -> readPowerLoss(loss);
        }
    }

    private boolean isOverSizeLimit() {
        return sizeInCharacters > MAX_CHARACTERS;
    }

    private void discardAllButFaults() {
        entries.removeIf(entry -> !entry.isFault());
        messagesById.clear();
        calls = new OpenCalls();
        logs = new LogEntries();
        sizeInCharacters = 0;
    }

    private void readSend(Event.Send send) {
        LinkedMessage linked = graph.get(send.id());
        Optional<MessageEntry> cause = lastArrivalOf(linked.attribution().cause());
        Optional<MessageEntry> request = message(linked.request());
        MessageEntry message = new MessageEntry(send, linked, now, cause, request);

        if (request.isPresent()) {
            noteReply(request.get(), message);
        } else if (message.isInit() && latestStarts.containsKey(message.dest)) {
            latestStarts.get(message.dest).init = Optional.of(message);
        } else if (mayBeAuditRequest(message)) {
            auditPosition = Math.min(auditPosition, now.position() - 1);
        }

        if (!isOverSizeLimit() || isKeptOverSizeLimit(message)) {
            sizeInCharacters += send.body().length();
            add(message);
            messagesById.put(send.id(), message);
            calls.noteSent(message, originOf(message));
            logs.noteSent(message);
        }
    }

    /** Whether the bench sends this request of its own accord. It belongs to the audit unless an operation follows. */
    private static boolean mayBeAuditRequest(MessageEntry message) {
        return message.isClientRequest() && message.linked.operation().isEmpty() && !message.isSetup;
    }

    private boolean isKeptOverSizeLimit(MessageEntry message) {
        boolean answersKeptRequest = message.request.isPresent();
        return answersKeptRequest || message.isToService() || message.owner.isOneOf(proof) || endsWith(message);
    }

    /** Returns the message whose arrival is this cause, or its duplicate if that has arrived by now. */
    private Optional<MessageEntry> lastArrivalOf(Cause cause) {
        return message(cause).map(Timeline::latestCopyOf);
    }

    private static MessageEntry latestCopyOf(MessageEntry message) {
        return message.duplicate.orElse(message);
    }

    private void noteReply(MessageEntry request, MessageEntry reply) {
        answeredTypes.add(request.type());
        if (request.reply.isEmpty()) {
            request.reply = Optional.of(reply);
        }
        if (request.isToService()) {
            stores.apply(latestCopyOf(request), reply.body());
        }
    }

    private void noteArrival(MessageEntry message) {
        logs.noteReceived(message);
        if (graph.fates.isOfCopy(now.position())) {
            MessageEntry duplicate = MessageEntry.duplicateOf(message);
            add(duplicate);
            message.duplicate = Optional.of(duplicate);
        }

        boolean isOvertaken = graph.fates.isDelay(now.position());
        latestCopyOf(message).fate = new MessageEntry.Arrived(now, isOvertaken);
    }

    private void noteLoss(MessageEntry message, Event.Loss why) {
        if (graph.fates.isOfCopy(now.position())) {
            return; // only a duplicate is lost
        }
        Optional<Event.Loss> fault = graph.fates.isFaultless(now.position()) ? Optional.empty() : Optional.of(why);
        message.fate = new MessageEntry.Lost(now, fault);
    }

    private void noteDelay(MessageEntry message) {
        message.isLate = graph.fates.isDelay(now.position());
    }

    private void readLog(Event.Log log) {
        if (isOverSizeLimit()) {
            return;
        }
        boolean isKept = logs.add(log, () -> newLogEntry(log));
        if (isKept) {
            sizeInCharacters += log.line().length() + ENTRY_CHARACTERS;
        }
    }

    private Entry.Log newLogEntry(Event.Log log) {
        return new Entry.Log(log, now, ownerOf(log.attribution().owner()), lastArrivalOf(log.attribution().cause()));
    }

    private void readOperation(Event.Operation event) {
        if (event.op().isInvoke()) {
            latestInvocations.put(event.client(), event.op());
            hasProofBegun |= proof.contains(event.op());
        }
        calls.endRequestOf(event.client());
        auditPosition = Long.MAX_VALUE; // the audit follows the last operation, so it has not begun yet

        Optional<Op> invocation = Optional.ofNullable(latestInvocations.get(event.client()));
        add(new Entry.Operation(event, now, invocation));
    }

    private void readFault(Event.Fault fault) {
        // This event ends or replaces the active fault of the same name. But a kill or a pause ends for each node
        // separately, when that node restarts or resumes.
        endFaults(active -> !active.type().has(Property.STOPS_NODE) && active.name().equals(fault.name()));

        boolean isEmptyPartition = fault.target() instanceof Partition partition && partition.isEmpty();
        if (fault.begins() && !isEmptyPartition) {
            Entry.Fault entry = new Entry.Fault(fault, now);
            add(entry);
            activeFaults.put(fault.name() + fault.target().nodes(), entry);
        }
    }

    private void endFaults(Predicate<Event.Fault> endsNow) {
        for (Entry.Fault fault : activeFaults.values()) {
            if (endsNow.test(fault.event)) {
                fault.end = Optional.of(now);
            }
        }
        activeFaults.values().removeIf(fault -> fault.end.isPresent());
    }

    private void readNodeChange(Event.NodeChange change) {
        Entry.NodeChange entry = new Entry.NodeChange(change, now);
        endFaults(fault -> fault.isEndedBy(change));
        switch (change.state()) {
            case STARTED -> {
                boolean isRestart = latestStarts.containsKey(change.node());
                latestStarts.put(change.node(), entry);
                if (isRestart) {
                    add(entry);
                }
            }
            case DEAF, CRASHED -> add(entry);
            case KILLED, PAUSED, RESUMED -> {} // the entry of the nemesis's fault shows these
        }
    }

    /** Adds one entry per restart. The journal has an event for each file, but a node may have thousands of files. */
    private void readPowerLoss(Event.PowerLoss loss) {
        if (!entries.isEmpty() && entries.getLast() instanceof Entry.PowerLoss last && last.isContinuedBy(loss, now)) {
            last.events.add(loss);
        } else {
            add(new Entry.PowerLoss(loss, now));
        }
    }

    private void add(Entry entry) {
        sizeInCharacters += ENTRY_CHARACTERS;
        entries.add(entry);
    }
}
