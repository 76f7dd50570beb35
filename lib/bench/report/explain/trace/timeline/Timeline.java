package bench.report.explain.trace.timeline;

import module java.base;
import bench.history.Cause;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Op;
import bench.history.Partition;
import bench.report.explain.Run;
import bench.report.index.LinkedMessage;
import bench.report.index.Moment;
import bench.report.index.RunIndex;

/**
 * The events of a run as a list of {@link Entry} objects, in the order in which they took effect.
 *
 * <p>The timeline joins the run's {@link RunIndex} with the text that a trace quotes: the bodies of messages, and the
 * lines of logs. The text of a long run may not fit into memory, so the timeline has a size limit. If the limit is
 * exceeded before the first operation of the proof (the operations that a finding names as evidence), everything but
 * the faults is discarded. If it is exceeded later, log lines are skipped, and so are the messages that the trace is
 * least likely to need.
 */
public final class Timeline {

    /** The size limit, in characters, which amounts to about 100 MB of memory. */
    private static final long MAX_CHARACTERS = 100_000_000;

    /** What each entry counts towards the size limit, in addition to its text. */
    private static final int ENTRY_CHARACTERS = 400;

    public final List<Entry> entries = new ArrayList<>();

    /** The types of message that have got a reply at least once. */
    public final Set<String> answeredTypes = new HashSet<>();

    public final StoreModel stores = new StoreModel();

    private final RunIndex index;
    private final Set<Op> proof;
    private final OptionalLong lastMessage;

    /** The position of the last event that the timeline shows. */
    private final long lastPosition;

    private final Map<Long, MessageEntry> messagesById = new HashMap<>();

    /** By the first entry of a message that the network has duplicated, the entry of its last arrival. */
    private final Map<MessageEntry, MessageEntry> duplicates = new HashMap<>();

    private final Map<MessageEntry, StoreModel.Outcome> storeOutcomes = new HashMap<>();
    private OpenCalls openCalls = new OpenCalls();
    private long auditPosition = Long.MAX_VALUE;

    /** The time of each event of the journal, by its position. */
    private final long[] eventNanos;

    /**
     * Reads the text of a run, in one pass over its journal.
     *
     * @param proof       the invocations of the operations that prove a finding
     * @param lastMessage if present, the timeline ends when the message with this number is sent
     */
    public Timeline(Run run, Set<Op> proof, OptionalLong lastMessage) {
        this.index = run.index;
        this.proof = proof;
        this.lastMessage = lastMessage;
        this.eventNanos = new long[Math.toIntExact(index.eventCount())];
        this.lastPosition =
                lastMessage.isPresent()
                        ? index.message(lastMessage.getAsLong()).sent().position()
                        : eventNanos.length - 1;

        Reader reader = new Reader();
        index.replay(reader);
        entries.addAll(reader.logs.finish());
        addFaults();
        entries.sort(Comparator.comparingLong(Entry::position));
    }

    private void addFaults() {
        for (RunIndex.Fault fault : index.faults()) {
            boolean isEmptyPartition = fault.event().target() instanceof Partition partition && partition.isEmpty();
            if (includes(fault.begin()) && !isEmptyPartition) {
                entries.add(new Entry.Fault(fault.event(), fault.begin(), fault.end().filter(this::includes)));
            }
        }
    }

    /**
     * Returns the position of the last event before the audit, in which the bench asks for the nodes' final state after
     * all operations. {@link Long#MAX_VALUE} if the run has no audit.
     */
    public long auditPosition() {
        return auditPosition;
    }

    /** Returns where the requests and calls of the run overlap. */
    public OpenCalls openCalls() {
        return openCalls;
    }

    StoreModel.Outcome storeOutcomeOf(MessageEntry request) {
        return storeOutcomes.getOrDefault(request, StoreModel.Outcome.NONE);
    }

    /** Whether a moment is not after the timeline's last event. */
    boolean includes(Moment moment) {
        return moment.position() <= lastPosition;
    }

    int nodeCount() {
        return index.nodes().size();
    }

    /** Returns the time of the timeline's last event. */
    public long endNanos() {
        return lastPosition < 0 ? 0 : eventNanos[(int) lastPosition];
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

    /** Returns the message whose arrival is this cause, or its duplicate if the timeline has one so far. */
    Optional<MessageEntry> lastArrivalOf(Cause cause) {
        return message(cause).map(this::lastCopyOf);
    }

    /** Returns the duplicate of a message if the timeline has one so far, and otherwise the message itself. */
    MessageEntry lastCopyOf(MessageEntry message) {
        return duplicates.getOrDefault(message, message);
    }

    /** Returns the client's request that an event serves. */
    public Optional<MessageEntry> clientRequestOf(Entry entry) {
        return message(entry.owner.request());
    }

    /** Returns the owner of the message whose arrival is this cause, or no owner for other causes. */
    public Owner ownerOf(Cause cause) {
        return index.messageBehind(cause).map(Owner::of).orElse(Owner.NONE);
    }

    /** Returns the position of the first event at this time or later. */
    public long positionAt(long nanos) {
        int position = Arrays.binarySearch(eventNanos, nanos);
        if (position < 0) {
            return -1 - position; // the insertion point
        }
        while (position > 0 && eventNanos[position - 1] == nanos) {
            position--;
        }
        return position;
    }

    /**
     * Adds the entries, event by event. An entry is created by the event that begins it, such as the sending of a
     * message.
     */
    private final class Reader implements Journal {

        /** By client, the invocation of its latest operation. */
        private final Map<String, Op> latestInvocations = new HashMap<>();

        /** By node, its latest start. */
        private final Map<String, Entry.NodeChange> latestStarts = new HashMap<>();

        private LogEntries logs = new LogEntries();
        private long sizeInCharacters;

        /** The position and time of the event that is being read. The position is -1 before the first event. */
        private Moment now = new Moment(-1, 0);

        /** Whether an operation of the proof has been invoked. From then on, no entry is discarded. */
        private boolean hasProofBegun;

        @Override
        public void record(long nanos, Event event) {
            now = new Moment(now.position() + 1, nanos);
            eventNanos[(int) now.position()] = nanos;
            if (includes(now)) {
                readEvent(event);
            }
        }

        private void readEvent(Event event) {
            if (isOverSizeLimit() && !hasProofBegun) {
                discardAllButFaults();
            }
            switch (event) {
                case Event.Send send -> readSend(send);
                case Event.Recv recv -> message(recv.id()).ifPresent(this::noteArrival);
                case Event.Log log -> readLog(log);
                case Event.Operation operation -> readOperation(operation);
                case Event.Late _, Event.Lost _, Event.Fault _ -> {} // the index has these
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
            duplicates.clear();
            storeOutcomes.clear();
            openCalls = new OpenCalls();
            logs = new LogEntries();
            sizeInCharacters = 0;
        }

        private void readSend(Event.Send send) {
            MessageEntry message = new MessageEntry(Timeline.this, send, index.message(send.id()));
            if (message.request.isPresent()) {
                noteReply(message.request.get(), message);
            } else if (message.isInit() && latestStarts.containsKey(message.dest)) {
                latestStarts.get(message.dest).init = Optional.of(message);
            } else if (mayBeAuditRequest(message)) {
                auditPosition = Math.min(auditPosition, now.position() - 1);
            }

            if (!isOverSizeLimit() || isKeptOverSizeLimit(message)) {
                sizeInCharacters += send.body().length();
                add(message);
                messagesById.put(send.id(), message);
                openCalls.noteSent(message, message(message.owner.request()));
                logs.noteSent(message);
            }
        }

        /**
         * Whether this client request belongs to no operation and not to the setup. Unless an operation follows, it is
         * a part of the audit, in which the bench asks for the nodes' final state.
         */
        private static boolean mayBeAuditRequest(MessageEntry message) {
            return message.isClientRequest() && message.linked.operation().isEmpty() && !message.isSetup;
        }

        private boolean isKeptOverSizeLimit(MessageEntry message) {
            boolean answersKeptRequest = message.request.isPresent();
            boolean servesProof = message.owner.belongsToAnyOf(proof);
            return answersKeptRequest || message.isToService() || servesProof || endsWith(message);
        }

        private void noteReply(MessageEntry request, MessageEntry reply) {
            answeredTypes.add(request.type());
            if (request.isToService()) {
                MessageEntry answered = lastCopyOf(request);
                storeOutcomes.put(answered, stores.apply(answered, reply.body()));
            }
        }

        private void noteArrival(MessageEntry message) {
            logs.noteReceived(message);
            for (LinkedMessage.Arrived copy : message.linked.duplicates()) {
                if (copy.moment().equals(now)) {
                    MessageEntry duplicate = new MessageEntry(message, copy);
                    add(duplicate);
                    duplicates.put(message, duplicate);
                }
            }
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
            Owner owner = ownerOf(log.attribution().owner());
            return new Entry.Log(log, List.of(log.line()), now, owner, lastArrivalOf(log.attribution().cause()));
        }

        private void readOperation(Event.Operation event) {
            if (event.op().isInvoke()) {
                latestInvocations.put(event.client(), event.op());
                hasProofBegun |= proof.contains(event.op());
            }
            openCalls.endRequestOf(event.client());
            auditPosition = Long.MAX_VALUE; // the audit follows the last operation, so it has not begun yet

            Optional<Op> invocation = Optional.ofNullable(latestInvocations.get(event.client()));
            add(new Entry.Operation(event, now, invocation));
        }

        private void readNodeChange(Event.NodeChange change) {
            Entry.NodeChange entry = new Entry.NodeChange(change, now);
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

        /** Adds one entry per restart. The journal has an event for each file, and there may be thousands. */
        private void readPowerLoss(Event.PowerLoss loss) {
            if (!entries.isEmpty()
                    && entries.getLast() instanceof Entry.PowerLoss last
                    && last.isContinuedBy(loss, now)) {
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
}
