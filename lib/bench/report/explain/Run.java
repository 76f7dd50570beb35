package bench.report.explain;

import module java.base;
import bench.base.Lazy;
import bench.base.text.Times;
import bench.check.KeyAccess;
import bench.check.UnwrittenValueChecker;
import bench.check.Violation;
import bench.check.Violation.Clients;
import bench.history.Event;
import bench.history.History;
import bench.history.Journal;
import bench.history.Op;
import bench.history.OpError;
import bench.history.format.Json;
import bench.net.Message;
import bench.report.cost.Profiler;
import bench.report.cost.ValuePropagation;
import bench.report.explain.trace.Trace;
import bench.report.index.LinkedMessage;
import bench.report.index.RunIndex;
import bench.run.log.LoggedNodeErrors;
import bench.run.log.LostReplies;

/**
 * A run that has ended, as explanations see it: its history, the {@link RunIndex} of its journal, and the errors in its
 * logs. It also says what became of a client's operation, and keeps what is costly to derive, such as the profile.
 */
public final class Run {

    public final History history;
    public final RunIndex index;
    /** Whether a user or the shrinker has chosen each of its faults. */
    public final boolean isScenario;
    public final LoggedNodeErrors log = new LoggedNodeErrors();
    private final Supplier<LostReplies> replies;
    private final Supplier<ValuePropagation> propagation;
    private final Supplier<Profiler> profiler;
    private final Supplier<Optional<Violation>> leftOver;
    /** Messages count up to this position: until the last operation ends or the run breaks, and not in the audit. */
    private final long countedEnd;

    /** For a run whose operations belong to no workload, as in a user's JUnit test. */
    public Run(History history, Consumer<Journal> events) {
        this(history, KeyAccess.Reader.NONE, events, /* isScenario= */ false, /* isStopped= */ false);
    }

    /**
     * @param events    replays all events of the run to a journal, any number of times
     * @param isStopped whether it was stopped at a limit. Then all messages count, and values are in flight
     */
    public Run(History history, KeyAccess.Reader accesses, Consumer<Journal> events, boolean isScenario,
               boolean isStopped) {
        this.isScenario = isScenario;
        this.history = history;
        this.leftOver = new Lazy<>(() -> UnwrittenValueChecker.leftOver(history, accesses));
        this.index = new RunIndex(events, log);
        this.replies = new Lazy<>(() -> index.replay(new LostReplies()));
        this.countedEnd = isStopped ? Long.MAX_VALUE : positionOfLastOperationOrCrash();
        this.propagation = new Lazy<>(() -> new ValuePropagation(index, isStopped));
        this.profiler = new Lazy<>(() -> new Profiler(index, countedEnd, propagation()));
    }

    /** Returns a run of which only the journal is known. It has an index and a profile, but explains no operation. */
    public static Run ofJournal(Consumer<Journal> events, boolean isStopped) {
        return new Run(new History(List.of()), KeyAccess.Reader.NONE, events, /* isScenario= */ false, isStopped);
    }

    private long positionOfLastOperationOrCrash() {
        return Stream.concat(index.operations().stream(), index.nodeChanges(Event.State.CRASHED).stream())
                .mapToLong(event -> event.moment().position()).max().orElse(0);
    }

    /** Values that were there before anybody had written them. */
    Optional<Violation> leftOver() {
        return leftOver.get();
    }

    public LostReplies replies() {
        return replies.get();
    }

    public List<String> nodes() {
        return index.nodes();
    }

    /** Returns the bytes between servers per operation. The profile has this, too, but takes longer. */
    public double bytesPerOperation() {
        long bytes = index.messages().stream()
                .filter(message -> message.isBetweenServers() && message.sent().position() < countedEnd)
                .mapToLong(LinkedMessage::bytes).sum();
        return (double) bytes / Math.max(1, history.invocations().count());
    }

    public ValuePropagation propagation() {
        return propagation.get();
    }

    public Profiler profiler() {
        return profiler.get();
    }

    /** The node that received an operation; null if the journal does not say. */
    public String nodeOf(Op op) {
        return index.nodeOf(op).orElse(null);
    }

    /** Returns the messages from and to the client of an operation, while that operation was open. */
    private List<LinkedMessage> clientMessagesDuring(Op end) {
        Optional<String> client = index.clientOf(end);
        if (client.isEmpty()) {
            return List.of();
        }
        long beginNanos = history.invocationOf(end).time();
        return index.messages().stream()
                .filter(message -> beginNanos <= message.nanos() && message.nanos() <= end.time())
                .filter(message -> client.get().equals(message.src()) || client.get().equals(message.dest()))
                .toList();
    }

    /** What the client of an operation asked last before it ended, and what the node sent it since; or nothing. */
    List<LinkedMessage> exchange(Op end) {
        List<LinkedMessage> exchange = new ArrayList<>();
        for (LinkedMessage message : clientMessagesDuring(end)) {
            if (Message.isClient(message.src())) {
                exchange.clear();
                exchange.add(message);
            } else if (!exchange.isEmpty() && message.src().equals(nodeOf(end))) {
                exchange.add(message);
            }
        }
        return exchange;
    }

    /** Returns when the last reply of a completed operation was sent, or else the time of the op itself. */
    private long replyNanos(Op op) {
        if (op.isInvoke()) {
            return op.time();
        }
        List<LinkedMessage> replies =
                clientMessagesDuring(op).stream().filter(message -> Message.isClient(message.dest())).toList();
        return replies.isEmpty() ? op.time() : replies.getLast().nanos();
    }

    /** The error reply that has ended an operation, as it was sent, without its ids. Empty without a journal. */
    Optional<Map<?, ?>> errorReply(Op end) {
        List<LinkedMessage> errors = clientMessagesDuring(end).stream()
                .filter(message -> message.request().isPresent() && message.header().isError()).toList();
        if (errors.isEmpty()) {
            return Optional.empty();
        }
        Map<?, ?> body = new LinkedHashMap<>((Map<?, ?>) Json.read(index.body(errors.getLast()).json()));
        body.keySet().removeAll(List.of("msg_id", "in_reply_to"));
        return Optional.of(body);
    }

    /**
     * When the node of an unanswered operation sent its last reply, if it has hung since: it had served clients, and
     * they then asked in vain for several things.
     */
    OptionalLong hungSince(Op end) {
        String node = nodeOf(end);
        long nanos = index.messages().stream()
                .filter(message -> message.src().equals(node) && Message.isClient(message.dest()))
                .mapToLong(LinkedMessage::nanos).max().orElse(Long.MAX_VALUE);
        if (!timedOut(end) || end.time() < nanos) {
            return OptionalLong.empty();
        }
        List<Op> ofNode = history.clientOps().filter(op -> node.equals(nodeOf(op))).toList();
        boolean isStuck = ofNode.stream().anyMatch(Op::isOk) && ofNode.stream()
                .filter(op -> timedOut(op) && op.time() > nanos).map(Op::f).distinct().count() > 1;
        return isStuck ? OptionalLong.of(nanos) : OptionalLong.empty();
    }

    /** Whether an operation got no answer because its node had stopped working, for no reason that the run shows. */
    boolean wasStuck(Op end) {
        return hungSince(end).isPresent() && deafness(end).isEmpty() && droppedReply(end).isEmpty()
                && exchange(end).size() == 1;
    }

    static boolean timedOut(Op op) {
        return op.error() instanceof OpError.Timeout;
    }

    /** Whether the client has timed out, or the node has replied that it has. */
    public static boolean wasGivenUp(Op op) {
        return timedOut(op) || op.hasError(OpError.TIMED_OUT);
    }

    /** How old the request of an operation was when the helper dropped it; empty if it did not. */
    Optional<Duration> droppedReply(Op end) {
        return index.clientOf(end)
                .flatMap(client -> log.droppedReply(client, history.invocationOf(end).time(), end.time()));
    }

    /** Returns how sentences name the clients beside this trace, which may be {@link Trace#NONE}. */
    Clients clients(Trace trace) {
        Map<Integer, String> names = trace.clients();
        return new Clients() {
            @Override
            public boolean areTraced() {
                return !trace.steps().isEmpty();
            }

            @Override
            public String of(Op op) {
                String client = nodeOf(op) == null ? Clients.BY_PROCESS.of(op) : nodeOf(op) + "'s client";
                String name = names.isEmpty() ? null : names.get(history.invocationOf(op).index());
                return name == null ? client : name + " (" + client + ")";
            }

            @Override
            public Map<?, ?> errorReply(Op end) {
                return Run.this.errorReply(end).orElseGet(() -> Clients.super.errorReply(end));
            }

            /** An end is dated when the node replied. A node does not notice a timeout, so that has its start. */
            @Override
            public String at(Op op) {
                return of(op) + " at " + Times.seconds(timedOut(op) ? history.invocationOf(op).time() : replyNanos(op));
            }
        };
    }

    public boolean wentDeaf(String node) {
        return index.nodeChanges(Event.State.DEAF).stream().anyMatch(change -> change.event().node().equals(node));
    }

    /** Why the node of an operation was deaf before the operation ended; empty if it was not. */
    Optional<String> deafness(Op op) {
        return index.nodeChanges(Event.State.DEAF).stream()
                .filter(change -> change.event().node().equals(nodeOf(op)) && change.moment().nanos() <= op.time())
                .findFirst().map(change -> change.event().why());
    }
}
