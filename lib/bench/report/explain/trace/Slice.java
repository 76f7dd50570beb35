package bench.report.explain.trace;

import module java.base;
import bench.base.text.Printable;
import bench.check.Phrases;
import bench.finding.Finding;
import bench.history.Event;
import bench.history.Op;
import bench.history.OpError;
import bench.history.format.Json;
import bench.net.Message;
import bench.report.explain.trace.Trace.Role;
import bench.workload.model.QuietRun;

/** Gives events their roles in a finding. Of a large run, it keeps only those that are linked to the proof. */
final class Slice {

    /** A run with so few operations has been shrunk, or nearly so: each of them may matter. */
    private static final int FEW_OPERATIONS = 10;

    /** A run with at most this many operations and events is kept whole, and replayed with all of its turns. */
    private static final int MAX_SMALL_OPERATIONS = 24;
    private static final int MAX_SMALL_EVENTS = 20_000;

    /** Enough to get from a reply through a leader and its quorum back to the request. */
    private static final int MAX_CAUSES = 6;

    final Map<Entry, Role> roles = new HashMap<>();
    /** The nodes that the proof is about. */
    final Set<String> nodes = new HashSet<>();
    /** All events that come early enough to matter. */
    final List<Entry> entries;
    /** The position of the last event that matters. */
    final long end;
    /** Whether every event up to there has a role. */
    final boolean isComplete;

    private final Map<Op, List<Entry>> byOperation = new LinkedHashMap<>();
    /** Whether the finding names the messages that matter. Otherwise any could have carried the news. */
    private final boolean hasCarriers;

    /**
     * @param showsAtEnd whether the finding is about the state in which the run ends
     * @param values     what the finding is about
     */
    Slice(Timeline timeline, Finding finding, List<Op> proof, boolean showsAtEnd, List<Object> values) {
        hasCarriers = !finding.messages().isEmpty();
        timeline.entries.stream().filter(entry -> entry.operation != null)
                .forEach(entry -> byOperation.computeIfAbsent(entry.operation, _ -> new ArrayList<>()).add(entry));
        List<Op> known = proof.stream().filter(byOperation::containsKey).toList();
        known.forEach(operation -> exchangeOf(operation).forEach(entry -> add(entry, Role.PROOF)));
        finding.messages().forEach(id -> add(timeline.messages.get(id), Role.PROOF));
        if (proof.isEmpty()) {
            add(incident(timeline, finding), Role.PROOF);
        }
        List<Entry> anchors = timeline.entries.stream().filter(roles::containsKey).toList();
        List<Entry> audit = showsAtEnd ? auditOf(timeline, values.getFirst()) : List.of();
        audit.forEach(entry -> add(entry, entry.request == null ? Role.PROOF : Role.FAILURE));
        end = anchors.isEmpty() ? -1 : !showsAtEnd ? endOf(anchors.getLast())
                : audit.isEmpty() ? timeline.auditPosition : audit.getLast().position;
        Set<Op> retries = innerRetries(known);
        entries = timeline.entries.stream().filter(entry -> entry.sentPosition <= end)
                .filter(entry -> entry.operation == null || !retries.contains(entry.operation)).toList();
        byOperation.keySet().removeAll(retries);
        isComplete = !anchors.isEmpty() && entries.size() <= MAX_SMALL_EVENTS && entries.stream()
                .map(entry -> entry.operation).filter(op -> op != null && !op.isFinal()).distinct().count()
                <= MAX_SMALL_OPERATIONS;
        if (anchors.isEmpty()) {
            return;
        }
        (showsAtEnd ? entries : anchors).forEach(entry -> nodes.add(entry.dest));
        nodes.removeIf(Message::isClient);
        Entry last = anchors.getLast();
        boolean isNamed = known.isEmpty() || last.isMessage() && finding.messages().contains(last.id());
        Entry failure = isNamed ? last : exchangeOf(known.getLast()).getLast();
        add(failure, showsAtEnd ? Role.PROOF : Role.FAILURE);

        known.reversed().stream().limit(FEW_OPERATIONS).forEach(this::addOperation);
        addOtherOperations(known);
        anchors.forEach(this::addCauses);
        if (!hasCarriers) {
            addLastInputs(failure);
        }
        anchors.reversed().stream().filter(entry -> entry.loss != null).findFirst().ifPresent(this::addNextInputs);
        addWrites();
        addInterruptions();
        addFaults(entries.stream().filter(entry -> has(entry, Role.CAUSE)).findFirst().orElseThrow().sentPosition);
        if (isComplete) {
            entries.stream().filter(Slice::isWorthAStep).forEach(entry -> roles.putIfAbsent(entry, Role.CONTEXT));
        }
    }

    /** An operation shows as its messages, unless its client gives up. A restart has the step of its init. */
    private static boolean isWorthAStep(Entry entry) {
        return entry.event instanceof Event.Operation(Op op, _, _) ? op.error() instanceof OpError.Timeout
                : !(entry.isSetup && entry.type.equals("init_ok"));
    }

    /** The transactions with which the bench has read a key after the test, and their replies. */
    private static List<Entry> auditOf(Timeline timeline, Object key) {
        return timeline.entries.stream().filter(entry -> entry.sentPosition > timeline.auditPosition
                        && entry.origin == entry && entry.reply != null && !entry.reply.isError()
                        && entry.body().path("txn").valueStream().anyMatch(step -> key.equals(Json.read(step.path(1)))))
                .flatMap(request -> Stream.of(request, request.reply))
                .sorted(Comparator.comparingLong(entry -> entry.position)).toList();
    }

    /** The quiet run repeats a request whose reply lags. Its first try and its last one stand for all. */
    private Set<Op> innerRetries(List<Op> proof) {
        if (!(QuietRun.firstTry(proof).orElse(null) instanceof Op first)) {
            return Set.of();
        }
        Set<Op> retries = byOperation.keySet().stream()
                .filter(op -> op.index() > first.index() && op.index() < proof.getLast().index())
                .collect(Collectors.toSet());
        exchangeOf(proof.getLast()).getFirst().tries = retries.size() + 2;
        return retries;
    }

    /** After an exception, the trace still shows what its client got. */
    private static long endOf(Entry last) {
        boolean hasReply = last.event instanceof Event.Log && last.origin != null && last.origin.reply != null;
        return hasReply ? Math.max(last.position, last.origin.reply.position) : last.position;
    }

    /** In a large run, a proof of final reads alone leads nowhere. Then the most troubled operation is a sample. */
    private void addOtherOperations(List<Op> proof) {
        List<Op> others = byOperation.keySet().stream().filter(op -> !op.isFinal()).toList();
        if (others.size() <= FEW_OPERATIONS) {
            others.forEach(this::addOperation);
        } else if (!proof.isEmpty() && proof.stream().allMatch(Op::isFinal)) {
            Predicate<Entry> isTrouble = entry -> entry.isMishap() || entry.isError() || entry.interrupted != null;
            others.stream().filter(op -> op.value() != null)
                    .max(Comparator.comparingLong(op -> byOperation.get(op).stream().filter(isTrouble).count()))
                    .ifPresent(this::addOperation);
        }
    }

    /** The request that an operation is named after, and how it ended. Without its messages, the operation itself. */
    private List<Entry> exchangeOf(Op operation) {
        List<Entry> all = byOperation.get(operation);
        List<Entry> ends = all.stream().filter(entry -> entry.event instanceof Event.Operation).toList();
        List<Entry> requests = all.stream().filter(entry -> entry.origin == entry).toList();
        if (requests.isEmpty()) {
            return ends;
        }
        Op end = ((Event.Operation) ends.getLast().event).op();
        Entry request = requests.stream().filter(entry -> end.isOk() && entry.type.equals(operation.f())).findFirst()
                .orElse(requests.getLast());
        return List.of(request, request.reply == null || end.error() instanceof OpError.Timeout ? ends.getLast()
                : request.reply);
    }

    /** What the node of a finding did at its time, or how that node crashed; null if the journal has neither. */
    private static Entry incident(Timeline timeline, Finding finding) {
        return timeline.entries.stream().filter(entry -> finding.nodes().indexOf(entry.src) == 0)
                .filter(entry -> finding.kind() == Finding.Kind.BREAKDOWN
                        ? entry.event instanceof Event.NodeChange change && change.why() != null
                        : finding.nanos().equals(OptionalLong.of(entry.sentNanos)))
                .min(Comparator.comparing(Entry::isMessage).thenComparing(entry -> !entry.isError())).orElse(null);
    }

    /** Adds all that an operation has caused, what its node did meanwhile, and how others could have learned of it. */
    private void addOperation(Op operation) {
        byOperation.get(operation).forEach(entry -> add(entry, roleOf(entry)));
        List<Entry> exchange = exchangeOf(operation);
        Entry request = exchange.getFirst();
        add(request.interrupted == null || request.interrupted.reply == null ? null : request.interrupted, Role.CAUSE);
        Map<String, Entry> informedBy = new HashMap<>(Map.of(request.dest, request));
        Set<List<Object>> links = new HashSet<>();
        for (Entry entry : entries) {
            if (entry.origin == entry && entry.dest.equals(request.dest) && entry.position > request.position
                    && entry.position < exchange.getLast().sentPosition) {
                add(entry, Role.CONTEXT);
            }
            Entry news = informedBy.get(entry.src);
            boolean isOfOther = entry.operation != null && !entry.operation.equals(operation);
            if (news == null || news.position > entry.sentPosition || entry.isOfClient() || isOfOther
                    || entry.request != null && !roles.containsKey(entry.request) && StepText.isBare(entry)) {
                continue;
            }
            boolean isMeanwhile = news == request && entry.sentPosition < exchange.getLast().position;
            if (links.add(entry.link()) && (!hasCarriers || news == request && nodes.contains(entry.dest))
                    || isMeanwhile) {
                add(entry, news == request ? roleOf(entry) : Role.CONTEXT);
            }
            if (entry.hasArrived && !entry.isToService() && informedBy.putIfAbsent(entry.dest, entry) == null
                    && nodes.contains(entry.dest)) {
                for (Entry hop = entry; hop != request; hop = informedBy.get(hop.src)) {
                    add(hop, Role.CAUSE);
                }
            }
        }
    }

    private Role roleOf(Entry entry) {
        return entry.isOfClient() || entry.isToService() || nodes.contains(entry.dest) && entry.request == null
                ? Role.CAUSE : Role.CONTEXT;
    }

    private void addCauses(Entry effect) {
        Stream.iterate(effect, Objects::nonNull, entry -> entry.cause != null ? entry.cause : entry.request)
                .limit(MAX_CAUSES).forEach(entry -> add(entry, Role.CAUSE));
        add(effect.origin, Role.CAUSE);
        add(effect.reply, Role.CAUSE);
        add(effect.origin == null ? null : effect.origin.reply, Role.CAUSE);
    }

    /** Adds the last message of each shape that another server has sent to the node of the failure. */
    private void addLastInputs(Entry failure) {
        String node = Message.isClient(failure.dest) ? failure.src : failure.dest;
        Set<List<Object>> links = new HashSet<>();
        for (Entry entry : entries.reversed()) {
            if (entry.dest.equals(node) && entry.isMessage() && !entry.isOfClient() && entry.position < failure.position
                    && links.add(entry.link())) {
                Stream.of(entry.request, entry, entry.reply).forEach(each -> add(each, Role.CONTEXT));
            }
        }
    }

    /** Adds the first message of each shape that the sender of a lost one got next, which may be why it gave up. */
    private void addNextInputs(Entry lost) {
        Set<List<Object>> shapes = new HashSet<>();
        for (Entry entry : entries) {
            if (entry.dest.equals(lost.src) && entry.hasArrived && !entry.isOfClient()
                    && entry.position > lost.sentPosition && shapes.add(entry.shape())) {
                Stream.of(entry.request, entry).forEach(each -> add(each, Role.CONTEXT));
            }
        }
    }

    /** Adds the last write to each key that a chosen request has used, and the last one that met a conflict. */
    private void addWrites() {
        Set<Entry> visited = new HashSet<>();
        for (Entry call : entries.stream().filter(entry -> has(entry, Role.CAUSE)).toList()) {
            add(call.lastWrite, Role.CAUSE);
            Stream.iterate(call, entry -> entry != null && visited.add(entry), entry -> entry.lastWrite)
                    .filter(entry -> entry.destroys || isRetry(entry)).findFirst()
                    .ifPresent(write -> Stream.of(write, write.lastWrite).forEach(this::addCauses));
        }
    }

    /** Adds the requests that reached a node while it waited for a chosen write to a store. */
    private void addInterruptions() {
        entries.stream().filter(entry -> entry.interrupted instanceof Entry call && call.isToService()
                        && !call.type.equals("read") && has(call, Role.CAUSE) && !StepText.isBare(entry))
                .toList().reversed().stream().limit(MAX_CAUSES).forEach(entry -> add(entry, Role.CAUSE));
    }

    /** Whether a write to a key that exists follows from an error. */
    private static boolean isRetry(Entry write) {
        return write.lastWrite != null && Stream.iterate(write, Objects::nonNull, entry -> entry.cause)
                .limit(MAX_CAUSES).anyMatch(Entry::isError);
    }

    /** Adds the faults that lasted until this position or longer, all restarts, and logged errors. */
    private void addFaults(long from) {
        Set<String> errors = new HashSet<>();
        for (Entry entry : entries) {
            if (entry.event instanceof Event.Fault) {
                add(entry.end == null || entry.end.position > from ? entry : null, Role.CAUSE);
            } else if (entry.isFault() || entry.event instanceof Event.Log log && entry.isError()
                    && errors.size() < MAX_CAUSES && errors.add(Phrases.withoutValues(Printable.brief(log.line())))) {
                add(entry, nodes.contains(entry.src) || entry.position > from ? Role.CAUSE : Role.CONTEXT);
            }
        }
    }

    private boolean has(Entry entry, Role atLeast) {
        return roles.containsKey(entry) && roles.get(entry).compareTo(atLeast) <= 0;
    }

    /** Outside the proof, an operation shows as its messages, and a fault only if it can be a cause. */
    private void add(Entry entry, Role role) {
        if (entry != null && !has(entry, role) && (role.isProof() || !(entry.event instanceof Event.Operation))
                && (role != Role.CONTEXT || !(entry.event instanceof Event.Fault))) {
            roles.put(entry, role);
        }
    }
}
