package bench.report.explain.trace;

import module java.base;
import bench.base.text.Printable;
import bench.check.Phrases;
import bench.finding.Finding;
import bench.history.Event;
import bench.history.Op;
import bench.history.format.Json;
import bench.net.Message;
import bench.net.Service;
import bench.node.NodeFailure;
import bench.report.explain.trace.Trace.Role;
import bench.workload.model.QuietRun;

/** Gives events their roles in a finding. Of a large run, it keeps only those that are linked to the proof. */
final class Slice {

    /** A run with so few operations has been shrunk, or nearly so: each of them may matter. */
    private static final int FEW_OPERATIONS = 10;

    /** A run with at most this many operations and events is kept whole, and replayed with all of its turns. */
    private static final int MAX_SMALL_OPERATIONS = 24;
    private static final int MAX_SMALL_EVENTS = 20_000;
    /** Enough for writes before and during a fault, with a read after each. */
    private static final int MAX_SMALL_SERIES = 4;

    /** Enough to get from a reply through a leader and its quorum back to the request. */
    private static final int MAX_CAUSES = 6;

    /** A scenario with more faults than this has not been shrunk, so few of them matter. */
    private static final int MAX_NEEDED_FAULTS = 40;

    final Map<Entry, Role> roles = new HashMap<>();
    /** The nodes that the proof is about. */
    final Set<String> nodes = new HashSet<>();
    /** All events that come early enough to matter. */
    final List<Entry> entries;
    /** The position of the last event that matters. */
    final long end;
    /** Whether every event up to there has a role. */
    final boolean isComplete;
    /** For the last try of a request that the quiet run has repeated, how many there were. */
    final Map<Entry, Integer> tries = new HashMap<>();
    /** What is shown however long the trace is: the faults of a scenario, and the proof's calls to stores. */
    final Set<Entry> essential = new HashSet<>();

    private final Timeline timeline;
    private final List<MessageEntry> messages;
    private final List<MessageEntry> audit;
    private final Set<Op> retries;
    private final Map<Op, List<Entry>> byOperation = new LinkedHashMap<>();
    /** Whether the finding names the messages that matter. Otherwise any could have carried the news. */
    private final boolean hasCarriers;

    /** All events of a scenario that passes, or none if it is long. */
    Slice(Timeline timeline) {
        this.timeline = timeline;
        hasCarriers = false;
        audit = List.of();
        retries = Set.of();
        end = Long.MAX_VALUE;
        entries = timeline.entries.stream().filter(entry -> entry.isInjected() || entry.isMishap()
                || !(entry instanceof MessageEntry message) || message.hasArrived()).toList();
        messages = messagesIn(entries).toList();
        isComplete = isSmall();
        if (isComplete) {
            entries.stream().filter(Slice::isWorthAStep).forEach(entry -> roles.put(entry,
                    entry.owner.operation().isPresent() || entry.isMishap() ? Role.CAUSE : Role.CONTEXT));
            essential.addAll(neededFaults());
        }
    }

    /**
     * @param showsAtEnd whether the finding is about the state in which the run ends
     * @param values     what the finding is about
     */
    Slice(Timeline timeline, Finding finding, List<Op> proof, boolean showsAtEnd, List<Object> values) {
        this.timeline = timeline;
        hasCarriers = !finding.messages().isEmpty();
        timeline.entries.forEach(entry -> entry.owner.operation()
                .ifPresent(operation -> byOperation.computeIfAbsent(operation, _ -> new ArrayList<>()).add(entry)));
        List<Op> known = proof.stream().filter(byOperation::containsKey).toList();
        known.forEach(operation -> exchangeOf(operation).forEach(entry -> add(entry, Role.PROOF)));
        finding.messages().forEach(id -> add(timeline.message(id), Role.PROOF));
        if (proof.isEmpty()) {
            finding.messages().forEach(id -> add(timeline.message(id).filter(Entry::isSetup)
                    .flatMap(Entry::reply).filter(Entry::isError), Role.PROOF));
            add(incident(finding), Role.PROOF);
        }
        List<Entry> anchors = timeline.entries.stream().filter(roles::containsKey).toList();
        audit = showsAtEnd ? values.stream().flatMap(this::auditOf).distinct().sorted(Entry.IN_ORDER).toList()
                : List.of();
        audit.forEach(entry -> add(entry, entry.request.isEmpty() ? Role.PROOF : Role.FAILURE));
        end = anchors.isEmpty() ? -1 : !showsAtEnd ? endOf(anchors.getLast(), finding)
                : audit.isEmpty() ? timeline.auditPosition : audit.getLast().position();
        retries = innerRetries(known);
        essential.addAll(anchors.isEmpty() ? List.of() : neededFaults());
        entries = timeline.entries.stream()
                .filter(it -> it.begin.position() <= end && !isLeftOut(it) || essential.contains(it)).toList();
        messages = messagesIn(entries).toList();
        byOperation.keySet().removeAll(retries);
        isComplete = !anchors.isEmpty() && isSmall();
        if (anchors.isEmpty()) {
            return;
        }
        (showsAtEnd ? entries : anchors).forEach(entry -> nodes.add(entry.dest));
        nodes.removeIf(Message::isClient);
        Entry last = anchors.getLast();
        boolean isNamed = known.isEmpty() || last instanceof MessageEntry it && finding.messages().contains(it.id());
        Entry failure = isNamed ? last : exchangeOf(known.getLast()).getLast();
        add(failure, showsAtEnd ? Role.PROOF : Role.FAILURE);

        known.reversed().stream().limit(FEW_OPERATIONS).forEach(this::addOperation);
        addOtherOperations(known);
        anchors.forEach(this::addCauses);
        if (!hasCarriers) {
            addLastInputs(failure);
        }
        messagesIn(anchors.reversed()).filter(it -> it.loss().isPresent()).findFirst().ifPresent(this::addNextInputs);
        addStoreCalls(anchors);
        essential.forEach(entry -> add(entry, Role.CAUSE));
        addWrites();
        addInterruptions();
        addFaults(entries.stream().filter(entry -> has(entry, Role.CAUSE)).findFirst().orElseThrow().begin.position());
        if (isComplete) {
            entries.stream().filter(Slice::isWorthAStep).forEach(entry -> roles.putIfAbsent(entry, Role.CONTEXT));
        }
    }

    static Stream<MessageEntry> messagesIn(List<Entry> entries) {
        return entries.stream().filter(MessageEntry.class::isInstance).map(MessageEntry.class::cast);
    }

    /** A shrunk run has few operations, or else needs a size. Then it has long series of one kind of operation. */
    private boolean isSmall() {
        if (entries.size() > MAX_SMALL_EVENTS) {
            return false;
        }
        List<String> kinds = entries.stream().flatMap(entry -> entry.owner.operation().stream())
                .filter(op -> !op.isFinal()).distinct().map(Op::f).toList();
        return kinds.size() <= MAX_SMALL_OPERATIONS || IntStream.range(1, kinds.size())
                .filter(i -> !kinds.get(i).equals(kinds.get(i - 1))).count() < MAX_SMALL_SERIES;
    }

    /** An operation shows as its messages, unless its client gives up. A restart has the step of its init. */
    private static boolean isWorthAStep(Entry entry) {
        return switch (entry) {
            case Entry.Operation operation -> operation.isTimeout();
            case MessageEntry message -> message.request.filter(Entry::isInit).isEmpty() || message.isError();
            default -> true;
        };
    }

    /** The last transaction with which the bench has read a key on each node after the test, and its reply. */
    private Stream<MessageEntry> auditOf(Object key) {
        Map<String, MessageEntry> byNode = new HashMap<>();
        messagesIn(timeline.entries).filter(entry -> entry.begin.position() > timeline.auditPosition
                        && entry.isClientRequest() && entry.reply.isPresent() && !entry.reply.get().isError()
                        && entry.body().path("txn").valueStream().anyMatch(step -> key.equals(Json.read(step.path(1)))))
                .forEach(request -> byNode.put(request.dest, request));
        return byNode.values().stream().flatMap(request -> Stream.of(request, request.reply.orElseThrow()));
    }

    /** Whether it belongs to a request that the bench has only repeated, or to the audit of another key. */
    boolean isLeftOut(Entry entry) {
        return entry.owner.isOneOf(retries) || !audit.isEmpty() && timeline.originOf(entry)
                .filter(it -> it.begin.position() > timeline.auditPosition && !audit.contains(it)).isPresent();
    }

    /** The quiet run repeats a request whose reply lags. Its first try and its last one stand for all. */
    private Set<Op> innerRetries(List<Op> proof) {
        if (!(QuietRun.firstTry(proof).orElse(null) instanceof Op first)) {
            return Set.of();
        }
        Set<Op> inner = byOperation.keySet().stream()
                .filter(op -> op.index() > first.index() && op.index() < proof.getLast().index())
                .collect(Collectors.toSet());
        tries.put(exchangeOf(proof.getLast()).getFirst(), inner.size() + 2);
        return inner;
    }

    private List<Entry> neededFaults() {
        List<Entry> faults = timeline.entries.stream().filter(Entry::isInjected).toList();
        if (!timeline.isScenario || faults.size() > MAX_NEEDED_FAULTS) {
            return List.of();
        }
        return faults.stream().filter(fault -> !isDroppedAnyway(fault, faults)).toList();
    }

    /** A delay changes nothing if the partition that drops the message had begun before that was sent. */
    private static boolean isDroppedAnyway(Entry late, List<Entry> faults) {
        return late instanceof MessageEntry message && message.loss().equals(Optional.of(Event.Loss.CUT))
                && faults.stream().filter(Entry::isFault).mapToLong(Entry::position)
                        .noneMatch(begin -> late.begin.position() < begin && begin < late.position());
    }

    private void addStoreCalls(List<Entry> anchors) {
        messagesIn(anchors.reversed()).filter(Entry::isClientRequest).limit(FEW_OPERATIONS)
                .flatMap(request -> StoreCalls.of(request, messages).stream())
                .flatMap(call -> Stream.concat(Stream.of(call), call.reply.stream())).forEach(essential::add);
    }

    /** After an exception, the trace still shows what its client got. After a failed init, it shows why that failed. */
    private long endOf(Entry last, Finding finding) {
        if (finding.detail() instanceof NodeFailure failure && failure.kind() == NodeFailure.Kind.PROTOCOL) {
            return timeline.entries.reversed().stream()
                    .filter(entry -> entry == last || List.of(entry.src, entry.dest).contains(failure.node()))
                    .findFirst().orElseThrow().position();
        }
        Optional<MessageEntry> reply = timeline.originOf(last).flatMap(Entry::reply);
        return last instanceof Entry.Log && reply.isPresent() ? Math.max(last.position(), reply.get().position())
                : last.position();
    }

    /** In a large run, a proof of final reads alone leads nowhere. Then the most troubled operation is a sample. */
    private void addOtherOperations(List<Op> proof) {
        List<Op> others = byOperation.keySet().stream().filter(op -> !op.isFinal()).toList();
        if (others.size() <= FEW_OPERATIONS) {
            others.forEach(this::addOperation);
        } else if (!proof.isEmpty() && proof.stream().allMatch(Op::isFinal)) {
            Predicate<Entry> isTrouble = entry -> entry.isMishap() || entry.isError()
                    || timeline.calls.interrupted.containsKey(entry);
            others.stream().filter(op -> op.value() != null)
                    .max(Comparator.comparingLong(op -> byOperation.get(op).stream().filter(isTrouble).count()))
                    .ifPresent(this::addOperation);
        }
    }

    /** The request that an operation is named after, and how it ended. Without its messages, the operation itself. */
    private List<Entry> exchangeOf(Op operation) {
        List<Entry> all = byOperation.get(operation);
        List<Entry> ends = all.stream().filter(Entry.Operation.class::isInstance).toList();
        List<MessageEntry> requests = messagesIn(all).filter(Entry::isClientRequest).toList();
        if (requests.isEmpty()) {
            return ends;
        }
        Entry.Operation last = (Entry.Operation) ends.getLast();
        MessageEntry request = requests.stream().filter(entry -> last.op.isOk() && entry.type().equals(operation.f()))
                .findFirst().orElse(requests.getLast());
        return List.of(request, request.reply.isEmpty() || last.isTimeout() ? last : request.reply.get());
    }

    /** What the node of a finding did at its time, or how that node crashed. */
    private Optional<Entry> incident(Finding finding) {
        return timeline.entries.stream().filter(entry -> finding.nodes().indexOf(entry.src) == 0)
                .filter(entry -> finding.kind() == Finding.Kind.BREAKDOWN
                        ? entry instanceof Entry.NodeChange change && change.event.why() != null
                        : finding.nanos().equals(OptionalLong.of(entry.begin.nanos())))
                .min(Comparator.<Entry, Boolean>comparing(MessageEntry.class::isInstance)
                        .thenComparing(entry -> !entry.isError()));
    }

    /** Adds all that an operation has caused, what its node did meanwhile, and how others could have learned of it. */
    private void addOperation(Op operation) {
        byOperation.get(operation).forEach(entry -> add(entry, roleOf(entry)));
        List<Entry> exchange = exchangeOf(operation);
        Entry request = exchange.getFirst();
        if (timeline.calls.interrupted.get(request) instanceof MessageEntry call && call.reply.isPresent()) {
            add(call, Role.CAUSE);
        }
        Map<String, Entry> informedBy = new HashMap<>(Map.of(request.dest, request));
        Set<Shape.Link> links = new HashSet<>();
        for (MessageEntry entry : messages) {
            if (entry.isClientRequest() && entry.dest.equals(request.dest) && entry.position() > request.position()
                    && entry.position() < exchange.getLast().begin.position()) {
                add(entry, Role.CONTEXT);
            }
            Entry news = informedBy.get(entry.src);
            boolean isOfOther = !entry.owner.operation().orElse(operation).equals(operation);
            if (news == null || news.position() > entry.begin.position() || entry.isOfClient() || isOfOther
                    || entry.request.isPresent() && !roles.containsKey(entry.request.get()) && entry.isBare()) {
                continue;
            }
            boolean isMeanwhile = news == request && entry.begin.position() < exchange.getLast().position();
            if (links.add(entry.link()) && (!hasCarriers || news == request && nodes.contains(entry.dest))
                    || isMeanwhile) {
                add(entry, news == request ? roleOf(entry) : Role.CONTEXT);
            }
            if (entry.hasArrived() && !entry.isToService() && informedBy.putIfAbsent(entry.dest, entry) == null
                    && nodes.contains(entry.dest)) {
                for (Entry hop = entry; hop != request; hop = informedBy.get(hop.src)) {
                    add(hop, Role.CAUSE);
                }
            }
        }
    }

    private Role roleOf(Entry entry) {
        boolean isReply = entry instanceof MessageEntry message && message.request.isPresent();
        return entry.isOfClient() || Service.NAMES.contains(entry.dest) || nodes.contains(entry.dest) && !isReply
                ? Role.CAUSE : Role.CONTEXT;
    }

    private void addCauses(Entry effect) {
        causesOf(effect).forEach(entry -> add(entry, Role.CAUSE));
        add(effect.reply(), Role.CAUSE);
        add(timeline.originOf(effect), Role.CAUSE);
        add(timeline.originOf(effect).flatMap(Entry::reply), Role.CAUSE);
    }

    /** An event, its cause, the cause of that, and so on. A reply that a timer has sent leads to its request. */
    static List<Entry> causesOf(Entry effect) {
        List<Entry> chain = new ArrayList<>();
        Optional<? extends Entry> next = Optional.of(effect);
        while (next.isPresent() && chain.size() < MAX_CAUSES) {
            Entry entry = next.get();
            chain.add(entry);
            next = entry.cause().isEmpty() && entry instanceof MessageEntry reply ? reply.request : entry.cause();
        }
        return chain;
    }

    /** Adds the last message of each shape that another server has sent to the node of the failure. */
    private void addLastInputs(Entry failure) {
        String node = Message.isClient(failure.dest) ? failure.src : failure.dest;
        Set<Shape.Link> links = new HashSet<>();
        for (MessageEntry entry : messages.reversed()) {
            if (entry.dest.equals(node) && !entry.isOfClient() && entry.position() < failure.position()
                    && links.add(entry.link())) {
                Stream.of(entry.request, Optional.of(entry), entry.reply).forEach(each -> add(each, Role.CONTEXT));
            }
        }
    }

    /** Adds the first message of each shape that the sender of a lost one got next, which may be why it gave up. */
    private void addNextInputs(Entry lost) {
        Set<Shape> shapes = new HashSet<>();
        for (MessageEntry entry : messages) {
            if (entry.dest.equals(lost.src) && entry.hasArrived() && !entry.isOfClient()
                    && entry.position() > lost.begin.position() && shapes.add(entry.shape())) {
                add(entry.request, Role.CONTEXT);
                add(entry, Role.CONTEXT);
            }
        }
    }

    /** Adds the last write to each key that a chosen request has used, and the last one that met a conflict. */
    private void addWrites() {
        Set<Entry> visited = new HashSet<>();
        for (MessageEntry call : messages.stream().filter(entry -> has(entry, Role.CAUSE)).toList()) {
            add(call.lastWrite, Role.CAUSE);
            for (MessageEntry write = call; write.lastWrite.isPresent() && visited.add(write);
                    write = write.lastWrite.get()) {
                if (write.destroys || causesOf(write).stream().anyMatch(Entry::isError)) {
                    addCauses(write);
                    addCauses(write.lastWrite.get());
                    break;
                }
            }
        }
    }

    /** Adds the requests that reached a node while it waited for a chosen write to a store. */
    private void addInterruptions() {
        messages.stream().filter(entry -> timeline.calls.interrupted.get(entry) instanceof MessageEntry call
                        && call.isToService() && !call.type().equals("read") && has(call, Role.CAUSE)
                        && !entry.isBare())
                .toList().reversed().stream().limit(MAX_CAUSES).forEach(entry -> add(entry, Role.CAUSE));
    }

    /** Adds the faults that lasted until this position or longer, all restarts, and logged errors. */
    private void addFaults(long from) {
        Set<String> errors = new HashSet<>();
        for (Entry entry : entries) {
            if (entry instanceof Entry.Fault fault && (fault.end.isEmpty() || fault.end.get().position() > from)) {
                add(entry, Role.CAUSE);
            } else if (entry instanceof Entry.NodeChange || entry instanceof Entry.Log log && entry.isError()
                    && errors.size() < MAX_CAUSES
                    && errors.add(Phrases.withoutValues(Printable.brief(log.event.line())))) {
                add(entry, nodes.contains(entry.src) || entry.position() > from ? Role.CAUSE : Role.CONTEXT);
            }
        }
    }

    private boolean has(Entry entry, Role atLeast) {
        return roles.containsKey(entry) && roles.get(entry).compareTo(atLeast) <= 0;
    }

    private void add(Optional<? extends Entry> entry, Role role) {
        entry.ifPresent(present -> add(present, role));
    }

    /** Outside the proof, an operation shows as its messages. */
    private void add(Entry entry, Role role) {
        if (!has(entry, role) && (role.isProof() || !(entry instanceof Entry.Operation))) {
            roles.put(entry, role);
        }
    }
}
