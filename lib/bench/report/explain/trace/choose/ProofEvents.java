package bench.report.explain.trace.choose;

import module java.base;
import bench.check.Phrases;
import bench.check.Violation;
import bench.finding.Code;
import bench.finding.Finding;
import bench.history.Op;
import bench.history.format.Json;
import bench.net.Message;
import bench.node.NodeFailure;
import bench.report.explain.Run;
import bench.report.explain.ViolationDetail;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;
import bench.report.explain.trace.timeline.Timeline;
import bench.run.result.Judge;
import bench.workload.model.QuietRun;

/** The events that a finding names as its proof, the one in which the failure shows, and where its trace ends. */
public final class ProofEvents {

    /** A few usual timeouts, in which a trace shows what the nodes do once the faults have ended. */
    private static final long SETTLING_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** The invocations of the operations that the finding names. */
    public final List<Op> invocations;

    /** The values that the finding is about. */
    public final List<Object> values;

    /** The events of each operation of the run, but for those that are {@linkplain #isLeftOut left out}. */
    final Map<Op, List<Entry>> byOperation = new LinkedHashMap<>();

    /** The operations of the proof that the timeline has. */
    final List<Op> operations;

    /** Their requests and replies, and the messages or the incident that the finding names, in order. */
    final List<Entry> named;

    /** If the finding is about the end of the run, the requests with which the bench has found that, and replies. */
    final List<MessageEntry> audit;

    /** The turn after which an invariant did not hold. */
    public final Optional<Violation.NodeTurn> turn;

    final boolean showsAtEnd;

    /** For the one try that stands for a request which the bench has repeated, which of how many it is. */
    public final Map<Entry, String> tries = new HashMap<>();

    private final Timeline timeline;
    private final Finding finding;
    private final Set<Op> retries;

    /** @param proof the result of {@link #invocationsOf} */
    public ProofEvents(Timeline timeline, Finding finding, List<Op> proof) {
        Optional<Violation> violation = violationOf(finding);
        this.timeline = timeline;
        this.finding = finding;
        this.invocations = proof;
        this.values =
                finding.code().equals(Judge.LIMITS)
                        ? proof.stream().map(Op::value).toList() // a slow value
                        : violation.map(Violation::values).orElse(List.of());
        this.turn =
                violation
                        .flatMap(Violation::moment)
                        .filter(Violation.NodeTurn.class::isInstance)
                        .map(Violation.NodeTurn.class::cast);
        this.showsAtEnd = violation.filter(Violation::showsAtEnd).isPresent();
        timeline.entries.forEach(entry ->
                entry.owner
                        .operation()
                        .ifPresent(operation ->
                                byOperation.computeIfAbsent(operation, _ -> new ArrayList<>()).add(entry)));
        this.operations = proof.stream().filter(byOperation::containsKey).toList();
        Set<Entry> all = turn.isPresent() ? startOf(turn.get()) : namedBy(proof);
        this.named = timeline.entries.stream().filter(all::contains).toList();
        this.audit = showsAtEnd ? auditOf(values) : List.of();
        this.retries = innerRetries();
        byOperation.keySet().removeAll(retries);
    }

    /** None if the finding is about one moment of a node, and not about what clients have seen. */
    public static List<Op> invocationsOf(Run run, Finding finding) {
        if (violationOf(finding).flatMap(Violation::moment).isPresent()) {
            return List.of();
        }
        return finding.operations().stream()
                .map(run.history.ops()::get)
                .map(run.history::invocationOf)
                .distinct()
                .toList();
    }

    /** Present if a node has broken a rule by sending this message. */
    public static OptionalLong lastMessageOf(Finding finding) {
        return violationOf(finding).flatMap(Violation::moment).stream()
                .filter(Violation.Sending.class::isInstance)
                .mapToLong(moment -> ((Violation.Sending) moment).message())
                .findFirst();
    }

    private static Optional<Violation> violationOf(Finding finding) {
        return finding.detail(ViolationDetail.class).map(ViolationDetail::violation);
    }

    /** Whether there is nothing to prove, because the finding is that a scenario passes. */
    public boolean passes() {
        return finding.is(Code.SCENARIO_PASSES);
    }

    /** Whether the finding names the messages that matter. Otherwise any could have carried a value. */
    boolean namesMessages() {
        return !finding.messages().isEmpty();
    }

    private Set<Entry> namedBy(List<Op> proof) {
        Set<Entry> all = new HashSet<>();
        operations.forEach(operation -> all.addAll(exchangeOf(operation)));
        List<MessageEntry> messages = finding.messages().stream().flatMap(id -> timeline.message(id).stream()).toList();
        all.addAll(messages);
        if (proof.isEmpty()) {
            messages.stream()
                    .filter(Entry::isSetup)
                    .flatMap(message -> message.reply().stream())
                    .filter(Entry::isError)
                    .forEach(all::add);
            incident().ifPresent(all::add);
        }
        return all;
    }

    /** The message that woke the node, or else the first that it sent, or else the last event before the turn. */
    private Set<Entry> startOf(Violation.NodeTurn turn) {
        return timeline.entries.stream()
                .filter(entry -> entry.isOf(turn))
                .findFirst()
                .or(() ->
                        timeline.entries.reversed().stream()
                                .filter(entry ->
                                        entry.nanos() <= turn.nanos()
                                                && entry instanceof MessageEntry
                                                && entry.src.equals(turn.node()))
                                .findFirst())
                .map(Set::of)
                .orElse(Set.of());
    }

    /** What the node of a finding did at its time, or how that node crashed. */
    private Optional<Entry> incident() {
        return timeline.entries.stream()
                .filter(entry -> finding.nodes().indexOf(entry.src) == 0)
                .filter(entry ->
                        finding.kind() == Finding.Kind.BREAKDOWN
                                ? entry instanceof Entry.NodeChange change && change.event.why() != null
                                : finding.nanos().equals(OptionalLong.of(entry.begin.nanos())))
                .min(
                        Comparator.<Entry, Boolean>comparing(MessageEntry.class::isInstance)
                                .thenComparing(entry -> !entry.isError()));
    }

    /** The request that an operation is named after, and how it ended. Without its messages, the operation itself. */
    List<Entry> exchangeOf(Op operation) {
        List<Entry> all = byOperation.get(operation);
        List<Entry> ends = all.stream().filter(Entry.Operation.class::isInstance).toList();
        List<MessageEntry> requests = MessageEntry.among(all).filter(Entry::isClientRequest).toList();
        if (requests.isEmpty()) {
            return ends;
        }
        Entry.Operation last = (Entry.Operation) ends.getLast();
        MessageEntry request =
                requests.stream()
                        .filter(entry -> last.op.isOk() && entry.type().equals(operation.f()))
                        .findFirst()
                        .orElse(requests.getLast());
        return List.of(request, request.reply().isEmpty() || last.isTimeout() ? last : request.reply().get());
    }

    /** For each key, the last read on each node. A cluster that is stuck has no keys, but a repeated request. */
    private List<MessageEntry> auditOf(List<Object> keys) {
        List<MessageEntry> requests =
                MessageEntry.among(timeline.entries)
                        .filter(entry -> entry.begin.position() > timeline.auditPosition() && entry.isClientRequest())
                        .toList();
        Map<List<Object>, MessageEntry> last = new HashMap<>();
        if (keys.isEmpty() && !requests.isEmpty()) {
            last.put(keys, typicalRepetition(requests));
        }
        for (MessageEntry request : requests) {
            if (request.reply().filter(reply -> !reply.isError()).isPresent()) {
                request.body()
                        .path("txn")
                        .valueStream()
                        .map(step -> Json.read(step.path(1)))
                        .filter(keys::contains)
                        .forEach(key -> last.put(List.of(key, request.dest), request));
            }
        }
        return last.values().stream()
                .flatMap(request -> Stream.concat(Stream.of(request), request.reply().stream()))
                .distinct()
                .sorted(Entry.IN_ORDER)
                .toList();
    }

    /**
     * An early repetition that has got the same answer as the last one. The minutes after it would only add steps,
     * because each repetition may leave something behind.
     */
    private MessageEntry typicalRepetition(List<MessageEntry> requests) {
        MessageEntry last = requests.getLast();
        List<MessageEntry> all = requests.stream().filter(request -> request.src.equals(last.src)).toList();
        long settledNanos = all.getFirst().nanos() + SETTLING_NANOS;
        MessageEntry typical =
                all.stream()
                        .filter(request -> request.nanos() >= settledNanos && request.dest.equals(last.dest))
                        .filter(request -> answerTo(request).equals(answerTo(last)))
                        .findFirst()
                        .orElse(last);
        tries.put(typical, "try %d of %d".formatted(all.indexOf(typical) + 1, all.size()));
        return typical;
    }

    private static Optional<String> answerTo(MessageEntry request) {
        return request.reply().map(reply -> reply.linked.header().code() + Phrases.withoutValues(reply.text));
    }

    /** The quiet run repeats a request whose reply lags. Its first try and its last one stand for all. */
    private Set<Op> innerRetries() {
        if (!(QuietRun.firstTry(operations).orElse(null) instanceof Op first)) {
            return Set.of();
        }
        Set<Op> inner =
                byOperation.keySet().stream()
                        .filter(op -> op.index() > first.index() && op.index() < operations.getLast().index())
                        .collect(Collectors.toSet());
        tries.put(exchangeOf(operations.getLast()).getFirst(), "the last of " + (inner.size() + 2) + " tries");
        return inner;
    }

    /** Whether it belongs to a request that the bench has only repeated, or to the audit of another key. */
    public boolean isLeftOut(Entry entry) {
        return entry.owner.isOneOf(retries)
                || !audit.isEmpty()
                        && timeline.originOf(entry)
                                .filter(it -> it.begin.position() > timeline.auditPosition() && !audit.contains(it))
                                .isPresent();
    }

    /** The last of the named events, or the end of the last operation. The proof must name some. */
    Entry last() {
        Entry last = named.getLast();
        boolean isNamed = last instanceof MessageEntry it && finding.messages().contains(it.id());
        return isNamed || operations.isEmpty() ? last : exchangeOf(operations.getLast()).getLast();
    }

    /** The events in which the failure shows. Only a replay can tell that for a {@link #turn}. */
    List<? extends Entry> failures() {
        return showsAtEnd
                ? audit.stream().filter(entry -> entry.reply().isEmpty()).toList()
                : turn.isPresent() ? List.of() : List.of(last());
    }

    /** The node at which the proof ends. */
    String lastNode() {
        return turn.map(Violation.NodeTurn::node).orElse(Message.isClient(last().dest) ? last().src : last().dest);
    }

    /** If its last request got no reply, the audit lasts until the client's next one. */
    private long endOfAudit() {
        MessageEntry last = audit.getLast();
        if (!last.isClientRequest()) {
            return last.position();
        }
        return MessageEntry.among(timeline.entries)
                .filter(next -> next.src.equals(last.src) && next.position() > last.position())
                .mapToLong(next -> next.begin.position() - 1)
                .findFirst()
                .orElse(last.position());
    }

    /** After an exception, the trace still shows what its client got. After a failed init, it shows why that failed. */
    long endPosition() {
        Entry last = named.getLast();
        if (turn.isPresent()) {
            return timeline.positionAt(turn.get().nanos() + 1);
        } else if (showsAtEnd) {
            return audit.isEmpty() ? timeline.auditPosition() : endOfAudit();
        } else if (finding.detail() instanceof NodeFailure failure && failure.kind() == NodeFailure.Kind.PROTOCOL) {
            return timeline.entries.reversed().stream()
                    .filter(entry -> entry == last || List.of(entry.src, entry.dest).contains(failure.node()))
                    .findFirst()
                    .orElseThrow()
                    .position();
        }
        Optional<MessageEntry> reply = timeline.originOf(last).flatMap(Entry::reply);
        return last instanceof Entry.Log && reply.isPresent()
                ? Math.max(last.position(), reply.get().position())
                : last.position();
    }
}
