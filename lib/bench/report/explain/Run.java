package bench.report.explain;

import module java.base;
import bench.base.Lazy;
import bench.base.text.Times;
import bench.check.DurabilityChecker;
import bench.check.KeyAccess;
import bench.check.Violation;
import bench.check.Violation.Clients;
import bench.history.BodyMemo;
import bench.history.Cause;
import bench.history.Event;
import bench.history.History;
import bench.history.Journal;
import bench.history.Op;
import bench.history.OpError;
import bench.history.format.Json;
import bench.net.Header;
import bench.net.Message;
import bench.report.cost.Profiler;
import bench.report.cost.ValuePropagation;
import bench.report.graph.MessageGraph;
import bench.run.log.LoggedNodeErrors;
import bench.run.log.LostReplies;

/** What explanations need to know about a run, such as which client belongs to which node, and the faults. */
public final class Run {

    public final History history;
    public final KeyAccess.Reader accesses;
    public final MessageGraph graph;
    /** Whether a user or the shrinker has chosen each of its faults. */
    public final boolean isScenario;
    private final Consumer<Journal> events;
    private final Set<String> nodes = new LinkedHashSet<>();
    private final Map<Integer, Event.Operation> lastOfProcess = new HashMap<>();
    public final FaultHistory faults = new FaultHistory();
    final Map<String, Deafness> deafness = new LinkedHashMap<>();
    public final LoggedNodeErrors log = new LoggedNodeErrors();
    private final Map<String, Long> lastReplies = new HashMap<>();
    /** When the last reply was sent: by client while its operation is open, and then by the index of its end. */
    private final Map<String, Long> openReplyNanos = new HashMap<>();
    private final Map<Integer, Long> replyNanos = new HashMap<>();
    private final Supplier<LostReplies> replies = new Lazy<>(() -> replay(new LostReplies()));
    private final Supplier<ValuePropagation> spread;
    private final Supplier<Profiler> profiler;
    private final BodyMemo<Integer> bodyBytes = new BodyMemo<>(Event.Send::bodyBytes);
    private Optional<Violation> leftOver;
    /** Whether there is a journal; otherwise all that is known of the run is its history. */
    boolean isKnown;
    private boolean nodesTalked;
    private long lastServerMessageNanos;
    private long endNanos;
    private long eventCount;
    /** Of the bodies of messages between nodes and services, so far, and among the counted events. */
    private long bytes;
    private long countedBytes;
    /** Messages count until the last operation ends or the run breaks, and not during the closing audit. */
    private long countedEvents;

    /** A node's output is not read from this time on. */
    record Deafness(long nanos, String why) {
    }

    /** For a run whose operations belong to no workload, as in a user's JUnit test. */
    public Run(History history, Consumer<Journal> events) {
        this(history, KeyAccess.Reader.NONE, events, false);
    }

    /** @param events replays all events of the run to a journal, any number of times */
    public Run(History history, KeyAccess.Reader accesses, Consumer<Journal> events, boolean isScenario) {
        this(history, accesses, events, isScenario, /* isStopped= */ false);
    }

    /** For a run that was stopped at its limit on messages. All its messages count, and values are still in flight. */
    public static Run stoppedAtLimit(History history, KeyAccess.Reader accesses, Consumer<Journal> events) {
        return new Run(history, accesses, events, /* isScenario= */ false, /* isStopped= */ true);
    }

    private Run(History history, KeyAccess.Reader accesses, Consumer<Journal> events, boolean isScenario,
                boolean isStopped) {
        this.isScenario = isScenario;
        this.history = history;
        this.accesses = accesses;
        this.events = events;
        this.graph = new MessageGraph(reader -> events.accept(Journal.all(List.of(this::note, reader))));
        this.spread = new Lazy<>(() ->
                new ValuePropagation(listener -> replay(graph.fates.filter(listener)), isStopped));
        this.profiler = new Lazy<>(() -> new Profiler(this::replayCounted, graph, spread()));
        faults.close(endNanos);
        if (isStopped) {
            countUntilHere();
        }
    }

    private void note(long nanos, Event event) {
        isKnown = true;
        eventCount++;
        endNanos = Math.max(endNanos, nanos);
        switch (event) {
            case Event.Send send -> noteSend(nanos, send);
            case Event.Operation operation -> {
                lastOfProcess.put(operation.op().process(), operation);
                if (openReplyNanos.remove(operation.client()) instanceof Long sent && !operation.op().isInvoke()) {
                    replyNanos.put(operation.op().index(), sent);
                }
                countUntilHere();
            }
            case Event.NodeChange change -> {
                nodes.add(change.node());
                faults.note(nanos, change);
                if (change.state() == Event.State.CRASHED) {
                    countUntilHere();
                } else if (change.state() == Event.State.DEAF) {
                    deafness.putIfAbsent(change.node(), new Deafness(nanos, change.why()));
                }
            }
            case Event.Fault fault -> faults.note(nanos, fault);
            case Event.Log _ -> log.record(nanos, event);
            default -> { }
        }
    }

    private void countUntilHere() {
        countedEvents = eventCount;
        countedBytes = bytes;
    }

    private void noteSend(long nanos, Event.Send send) {
        if (Message.isBetweenServers(send.src(), send.dest())) {
            nodesTalked |= !send.src().equals(send.dest());
            lastServerMessageNanos = nanos;
            bytes += bodyBytes.get(send);
        }
        if (Message.isClient(send.dest())) {
            lastReplies.put(send.src(), nanos);
            openReplyNanos.put(send.dest(), nanos);
        }
    }

    /** Values that were there before anybody had written them. */
    Optional<Violation> leftOver() {
        leftOver = leftOver == null ? DurabilityChecker.leftOver(history, accesses) : leftOver;
        return leftOver;
    }

    public <T extends Journal> T replay(T listener) {
        events.accept(listener);
        return listener;
    }

    public LostReplies replies() {
        return replies.get();
    }

    /**
     * When messages with data could first have told each node of an operation, had the network lost none of them.
     *
     * @param ignored the arrivals that have told nothing
     */
    public Map<String, Long> reach(Op begin, long untilNanos, Set<Cause> ignored) {
        Map<String, Long> since = new HashMap<>(Collections.singletonMap(nodeOf(begin), begin.time()));
        Map<Long, Event.Send> carriers = new HashMap<>();
        replay(graph.fates.filter((nanos, event) -> {
            long id = event instanceof Event.Recv recv ? recv.id() : event instanceof Event.Lost lost ? lost.id() : -1;
            if (event instanceof Event.Send send && since.getOrDefault(send.src(), Long.MAX_VALUE) <= nanos
                    && !Message.isClient(send.dest()) && !ignored.contains(new Cause.Arrival(send.id()))) {
                carriers.put(send.id(), send);
            } else if (carriers.remove(id) instanceof Event.Send it && nanos <= untilNanos) {
                since.computeIfAbsent(it.dest(), _ ->
                        Header.NAMES.containsAll(Json.tree(it.body()).propertyNames()) ? null : nanos);
            }
        }));
        return since;
    }

    public List<String> nodes() {
        return List.copyOf(nodes);
    }

    private void replayCounted(Journal listener) {
        AtomicLong count = new AtomicLong();
        events.accept((nanos, event) -> {
            if (count.getAndIncrement() < countedEvents) {
                listener.record(nanos, event);
            }
        });
    }

    /** The profile has this, too, but a verdict does not wait for that. */
    public double bytesPerOperation() {
        return (double) countedBytes / Math.max(1, history.invocations().count());
    }

    public ValuePropagation spread() {
        return spread.get();
    }

    public Profiler profiler() {
        return profiler.get();
    }

    /** The node that received an operation; null if the journal does not say. */
    public String nodeOf(Op op) {
        Event.Operation last = lastOfProcess.get(op.process());
        return last == null ? null : last.node();
    }

    /** What the client of an operation asked last before it ended, and what the node sent it since; or nothing. */
    List<Event.Send> exchange(Op end) {
        List<Event.Send> sent = new ArrayList<>();
        Event.Operation last = lastOfProcess.get(end.process());
        replay((nanos, event) -> {
            if (last != null && nanos <= end.time() && event instanceof Event.Send send) {
                if (send.src().equals(last.client())) {
                    sent.clear();
                    sent.add(send);
                } else if (!sent.isEmpty() && send.src().equals(last.node()) && send.dest().equals(last.client())) {
                    sent.add(send);
                }
            }
        });
        return sent;
    }

    /** The error reply that has ended an operation, as it was sent, without its ids. Empty without a journal. */
    Optional<Map<?, ?>> errorReply(Op end) {
        List<String> bodies = new ArrayList<>();
        Event.Operation last = lastOfProcess.get(end.process());
        long beginNanos = history.invocationOf(end).time();
        replay((nanos, event) -> {
            if (last != null && beginNanos <= nanos && nanos <= end.time() && event instanceof Event.Send send
                    && send.dest().equals(last.client()) && send.request().isPresent() && Header.isError(send.body())) {
                bodies.add(send.body());
            }
        });
        if (bodies.isEmpty()) {
            return Optional.empty();
        }
        Map<?, ?> body = new LinkedHashMap<>((Map<?, ?>) Json.read(Json.tree(bodies.getLast())));
        body.keySet().removeAll(List.of("msg_id", "in_reply_to"));
        return Optional.of(body);
    }

    /**
     * When the node of an unanswered operation sent its last reply, if it has hung since: it had served clients, and
     * they then asked in vain for several things.
     */
    OptionalLong hungSince(Op end) {
        String node = nodeOf(end);
        long nanos = lastReplies.getOrDefault(node, Long.MAX_VALUE);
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

    /** How old the request of an operation was when the helper dropped it; empty if it did not. */
    Optional<Duration> droppedReply(Op end) {
        return Optional.ofNullable(lastOfProcess.get(end.process()))
                .flatMap(last -> log.droppedReply(last.client(), history.invocationOf(end).time(), end.time()));
    }

    /** @param names what a trace calls the client of each invocation, by its index */
    Clients clients(boolean areTraced, Map<Integer, String> names) {
        return new Clients() {
            @Override
            public boolean areTraced() {
                return areTraced;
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
                return of(op) + " at " + Times.seconds(timedOut(op) ? history.invocationOf(op).time()
                        : replyNanos.getOrDefault(op.index(), op.time()));
            }
        };
    }

    /** A sentence if several nodes had no way to learn from each other. */
    Optional<String> silence() {
        return nodesTalked || nodes.size() == 1 ? Optional.empty()
                : Optional.of("The nodes never sent each other a message.");
    }

    /** A sentence if the nodes had stopped talking for good by the last operation or fault. */
    Optional<String> finalSilence() {
        return !nodesTalked || lastServerMessageNanos > history.ops().getLast().time() ? Optional.empty()
                : Optional.of("No node sent a server message after " + Times.seconds(lastServerMessageNanos) + ".");
    }

    public boolean wentDeaf(String node) {
        return deafness.containsKey(node);
    }

    /** Why the node of an operation was deaf before the operation ended; empty if it was not. */
    Optional<String> deafness(Op op) {
        return Optional.ofNullable(deafness.get(nodeOf(op))).filter(deaf -> deaf.nanos <= op.time())
                .map(Deafness::why);
    }
}
