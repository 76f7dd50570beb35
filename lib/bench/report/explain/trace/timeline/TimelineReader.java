package bench.report.explain.trace.timeline;

import module java.base;
import bench.history.Cause;
import bench.history.Event;
import bench.history.FaultType.Property;
import bench.history.Journal;
import bench.history.Op;
import bench.history.Partition;
import bench.report.explain.Run;
import bench.report.graph.LinkedMessage;
import bench.report.graph.MessageGraph;

/**
 * Reads the journal of a run once, and collects the contents of its {@link Timeline}. An entry is created by the event
 * that begins it, such as the sending of a message, and is completed by later events, such as the message's arrival.
 *
 * <p>The bodies of a long run may not fit into memory, so the timeline has a size limit. If the limit is exceeded
 * before the first operation of the proof (the operations that a finding names as evidence), everything but the faults
 * is discarded. If it is exceeded later, log lines are skipped, and so are the messages that the trace is least likely
 * to need.
 */
final class TimelineReader {

    /** The size limit, in characters, which amounts to about 100 MB of memory. */
    private static final long MAX_CHARACTERS = 100_000_000;

    /** What each entry counts towards the size limit, in addition to its text. */
    private static final int ENTRY_CHARACTERS = 400;

    private final MessageGraph graph;
    private final Set<Op> proof;
    private final OptionalLong lastMessage;

    private final List<Entry> entries = new ArrayList<>();
    private final Set<String> answeredTypes = new HashSet<>();
    private final Map<Long, MessageEntry> messagesById = new HashMap<>();
    private final StoreModel stores = new StoreModel();
    private final LongStream.Builder eventNanos = LongStream.builder();

    /** By client, the invocation of its latest operation. */
    private final Map<String, Op> latestInvocations = new HashMap<>();

    /** By node, its latest start. */
    private final Map<String, Entry.NodeChange> latestStarts = new HashMap<>();

    /** The faults that have not ended yet, by name and target. */
    private final Map<String, Entry.Fault> activeFaults = new HashMap<>();

    /** The position and time of the event that is being read. The position is -1 before the first event. */
    private Entry.Moment now = new Entry.Moment(-1, 0);

    private LogEntries logs = new LogEntries();
    private OpenCalls calls = new OpenCalls();
    private long messageCount;

    /** The position of the last event before the audit, or {@link Long#MAX_VALUE} while no audit has begun. */
    private long auditPosition = Long.MAX_VALUE;

    private long sizeInCharacters;

    /** Whether an operation of the proof has been invoked. From then on, no entry is discarded. */
    private boolean hasProofBegun;

    /** The contents of a timeline, which {@link Timeline} offers under the same names. */
    record Result(
            List<Entry> entries,
            Set<String> answeredTypes,
            Map<Long, MessageEntry> messagesById,
            StoreModel stores,
            OpenCalls calls,
            long[] eventNanos,
            long endNanos,
            long messageCount,
            long auditPosition,
            int nodeCount) {}

    private TimelineReader(MessageGraph graph, Set<Op> proof, OptionalLong lastMessage) {
        this.graph = graph;
        this.proof = proof;
        this.lastMessage = lastMessage;
    }

    /** Reads the whole journal. For the parameters, see {@link Timeline#read}. */
    static Result read(Run run, Set<Op> proof, OptionalLong lastMessage, Journal observer) {
        TimelineReader reader = new TimelineReader(run.graph, proof, lastMessage);
        run.replay(Journal.all(List.of(reader::advance, observer)));
        return reader.finish();
    }

    /** Takes the next event of the journal. An event after the last message is only counted. */
    private void advance(long nanos, Event event) {
        eventNanos.add(nanos);
        if (event instanceof Event.Send) {
            messageCount++;
        }

        boolean isPastLastMessage = message(lastMessage).isPresent();
        if (!isPastLastMessage) {
            now = new Entry.Moment(now.position() + 1, nanos);
            readEvent(event);
        }
    }

    private Result finish() {
        entries.addAll(logs.finish());
        entries.sort(Comparator.comparingLong(Entry::position));
        return new Result(
                entries,
                answeredTypes,
                messagesById,
                stores,
                calls,
                eventNanos.build().toArray(),
                now.nanos(),
                messageCount,
                auditPosition,
                latestStarts.size());
    }

    /** Returns the message with this number. Empty if it was left out, or is not sent yet. */
    private Optional<MessageEntry> message(long id) {
        return Optional.ofNullable(messagesById.get(id));
    }

    private Optional<MessageEntry> message(OptionalLong id) {
        return id.isPresent() ? message(id.getAsLong()) : Optional.empty();
    }

    private void readEvent(Event event) {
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
            calls.noteSent(message, message(message.owner.request()));
            logs.noteSent(message);
        }
    }

    /**
     * Whether this client request belongs to no operation and not to the setup. Unless an operation follows, it is a
     * part of the audit, in which the bench asks for the nodes' final state.
     */
    private static boolean mayBeAuditRequest(MessageEntry message) {
        return message.isClientRequest() && message.linked.operation().isEmpty() && !message.isSetup;
    }

    private boolean isKeptOverSizeLimit(MessageEntry message) {
        boolean answersKeptRequest = message.request.isPresent();
        boolean isLastMessage = lastMessage.equals(OptionalLong.of(message.id()));
        return answersKeptRequest || message.isToService() || message.owner.belongsToAnyOf(proof) || isLastMessage;
    }

    /** Returns the message whose arrival is this cause, or its duplicate if that has arrived by now. */
    private Optional<MessageEntry> lastArrivalOf(Cause cause) {
        if (cause instanceof Cause.Arrival(long id)) {
            return message(id).map(TimelineReader::latestCopyOf);
        }
        return Optional.empty();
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
            MessageEntry served = latestCopyOf(request);
            served.noteStoreOutcome(stores.apply(served, reply.body()));
        }
    }

    private void noteArrival(MessageEntry message) {
        logs.noteReceived(message);
        if (graph.fates.isDuplicate(now.position())) {
            MessageEntry duplicate = MessageEntry.duplicateOf(message);
            add(duplicate);
            message.duplicate = Optional.of(duplicate);
        }

        boolean isOvertaken = graph.fates.isDelay(now.position());
        latestCopyOf(message).fate = new MessageEntry.Arrived(now, isOvertaken);
    }

    private void noteLoss(MessageEntry message, Event.Loss why) {
        if (graph.fates.isDuplicate(now.position())) {
            return; // only a duplicate is lost
        }
        Optional<Event.Loss> fault =
                graph.fates.isLossWithoutFault(now.position()) ? Optional.empty() : Optional.of(why);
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
        Owner owner = graph.messageBehind(log.attribution().owner()).map(Owner::of).orElse(Owner.NONE);
        return new Entry.Log(log, now, owner, lastArrivalOf(log.attribution().cause()));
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
