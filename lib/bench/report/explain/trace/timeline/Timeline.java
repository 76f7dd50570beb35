package bench.report.explain.trace.timeline;

import module java.base;
import bench.history.Cause;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Op;
import bench.history.Partition;
import bench.report.explain.Run;
import bench.report.index.LinkedMessage.Fate;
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

    /** Whether the user or the shrinker has chosen each fault of the run. */
    public final boolean isScenario;

    /** The types of message that have got a reply at least once. */
    public final Set<String> answeredTypes = new HashSet<>();

    private final RunIndex index;
    private final Set<Op> proof;
    private final OptionalLong lastMessage;

    /** The position of the last event that the timeline shows. */
    private final long lastPosition;

    private final Map<Long, MessageEntry> messagesById = new HashMap<>();
    private final StoreModel stores = new StoreModel();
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
        this.isScenario = run.isScenario;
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
        Predicate<Moment> isShown = moment -> moment.position() <= lastPosition;
        for (RunIndex.Fault fault : index.faults()) {
            boolean isEmptyPartition = fault.event().target() instanceof Partition partition && partition.isEmpty();
            if (isShown.test(fault.begin()) && !isEmptyPartition) {
                entries.add(new Entry.Fault(fault.event(), fault.begin(), fault.end().filter(isShown)));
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

    /** Returns by how much the numbers that an operation read from key-value stores were below the newest ones. */
    public long staleReadShortfallOf(Op invocation) {
        return stores.shortfallOf(invocation);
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

        private OpenCalls openCalls = new OpenCalls();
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
            if (now.position() <= lastPosition) {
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
                case Event.Late late ->
                        message(late.id()).ifPresent(message -> message.isLate = message.linked.isLate());
                case Event.Log log -> readLog(log);
                case Event.Operation operation -> readOperation(operation);
                case Event.Lost _, Event.Fault _ -> {} // the index has these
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
            openCalls = new OpenCalls();
            logs = new LogEntries();
            sizeInCharacters = 0;
        }

        private void readSend(Event.Send send) {
            LinkedMessage linked = index.message(send.id());
            Optional<MessageEntry> cause = lastArrivalOf(linked.attribution().cause());
            Optional<MessageEntry> request = message(send.request());
            MessageEntry message = new MessageEntry(send, linked, fateOf(linked), cause, request);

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
                openCalls.noteSent(message, message(message.owner.request()));
                logs.noteSent(message);
            }
        }

        /** A message whose fate is decided after the timeline's last event is still in flight. */
        private Fate fateOf(LinkedMessage message) {
            boolean isDecidedLater =
                    switch (message.fate()) {
                        case LinkedMessage.Arrived arrived -> arrived.moment().position() > lastPosition;
                        case LinkedMessage.Lost lost -> lost.moment().position() > lastPosition;
                        case LinkedMessage.InFlight _ -> true;
                    };
            return isDecidedLater ? Fate.IN_FLIGHT : message.fate();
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

        /** Returns the message whose arrival is this cause, or its duplicate if that has arrived by now. */
        private Optional<MessageEntry> lastArrivalOf(Cause cause) {
            return message(cause).map(Reader::latestCopyOf);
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
            for (LinkedMessage.Arrived copy : message.linked.duplicates()) {
                if (copy.moment().equals(now)) {
                    MessageEntry duplicate = new MessageEntry(message, copy);
                    add(duplicate);
                    message.duplicate = Optional.of(duplicate);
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
            return new Entry.Log(log, now, owner, lastArrivalOf(log.attribution().cause()));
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
