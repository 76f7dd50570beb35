package bench.run.budget;

import module java.base;
import bench.finding.NodeError.Type;
import bench.history.Event;
import bench.history.Journal;
import bench.history.OpError;
import bench.net.EventLoop;
import bench.net.Header;
import bench.net.Message;
import bench.net.Service;
import bench.node.NodeFailure;
import bench.node.NodeFailure.Kind;
import bench.node.SimulationAbortedException;
import bench.run.budget.ChainAccount.Link;

/**
 * The work budget of one simulated run, in messages, timers and bytes. It sees only the run's events and virtual time,
 * so a run ends at the same event on every machine.
 *
 * <p>A node takes one turn per event of the loop. So a message was caused by the message or the timer that began the
 * turn, in any language, and is charged to the {@link ChainAccount} or to the {@link TimerAccount}. If a node asks
 * a service about a peer's message, the chain goes on with the reply.
 */
public final class RunBudget implements Journal {

    static final int WINDOWS_PER_SECOND = 2;
    private static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(1) / WINDOWS_PER_SECOND;

    /** Five nodes need longer than a client's timeout to receive them. It is below the limit that protects the heap. */
    private static final int MAX_IN_FLIGHT = 99_000;

    /** More messages in flight than handlers have that wait for each reply. */
    private static final int CONGESTED_IN_FLIGHT = 100;

    /** A message may have this length, plus a few copies per node of all that clients have sent. */
    private static final int FREE_CHARACTERS = 100_000;

    private static final int COPIES_PER_NODE = 4;

    /** The error with which a node gives up on a request before its client does. */
    private static final int TIMEOUT_CODE = 0;

    private final EventLoop loop;
    private final int nodes;
    private final ChainAccount chains;
    private final TimerAccount timers;
    private final Growth messageLength = new Growth();

    /** The messages between servers that are in flight, by id. */
    private final Set<Long> inFlight = new HashSet<>();

    /** By id, the messages in flight that carry a chain on: those between nodes, and calls to services about them. */
    private final Map<Long, Link> links = new HashMap<>();

    private final Set<String> clientsBeingServed = new HashSet<>();
    private final Set<String> activeFaults = new HashSet<>();
    private final Set<String> nodesDown = new HashSet<>();
    private final Map<String, Long> workByNode = new TreeMap<>();
    private long requestCharacters;
    private long windowEndNanos = WINDOW_NANOS;
    private long faultUntilNanos = -1;

    /** The numbers of the loop's latest events in which a timer fired, and in which a chain's message arrived. */
    private long timerTurn = -1;

    private long chainTurn = -1;
    private Link cause = Link.first();
    private boolean hasEnded;

    /** @param readsHeaders false only for versions 1 to 4, in which a storm with a null in_reply_to stops later */
    public RunBudget(EventLoop loop, int nodes, boolean readsHeaders) {
        this.loop = loop;
        this.nodes = nodes;
        this.chains = new ChainAccount(nodes, readsHeaders ? Header::isReply : Header::mentionsReply);
        this.timers = new TimerAccount(nodes);
    }

    /** Notes that a timer gives this node a turn. */
    public void noteWakeUp(String node) {
        endPastWindows();
        timerTurn = loop.handled();
        if (!isWorkForClient()) {
            workByNode.merge(node, 1L, Long::sum);
            timers.noteWakeUp();
        }
    }

    @Override
    public void record(long nanos, Event event) {
        endPastWindows();
        switch (event) {
            case Event.Send send when Message.isClient(send.src()) -> noteRequest(send);
            case Event.Send send when Message.isClient(send.dest()) -> clientsBeingServed.remove(send.dest());
            case Event.Send send when !Service.NAMES.contains(send.src()) -> charge(send);
            case Event.Send reply -> passChainOn(reply);
            case Event.Recv recv when Message.isClient(recv.src()) -> clientsBeingServed.add(recv.src());
            case Event.Recv recv -> noteArrival(recv);
            case Event.Operation end when !end.op().isInvoke() -> noteEnd(end);
            case Event.Lost lost -> noteLoss(lost);
            case Event.Late(_, _, _, long untilNanos) -> noteFaultUntil(untilNanos);
            case Event.Fault fault when fault.begins() -> activeFaults.add(fault.name());
            case Event.Fault fault -> activeFaults.remove(fault.name());
            case Event.NodeChange(String node, Event.State state, _)
                    when state == Event.State.STARTED || state == Event.State.RESUMED ->
                    nodesDown.remove(node);
            case Event.NodeChange change -> nodesDown.add(change.node());
            default -> {}
        }
    }

    /** Replaces an overload by its cause, if an account was already on its way to being exhausted. */
    public NodeFailure diagnose(NodeFailure failure) {
        if (failure.kind() != Kind.OVERLOAD) {
            return failure;
        }
        return chains.isSuspect() ? storm() : timers.isSuspect() ? timerLeak() : failure;
    }

    private void noteRequest(Event.Send request) {
        requestCharacters += request.body().length();
        chains.noteRequest();
        timers.noteRequest();
        timers.expectTimeout();
    }

    private void noteEnd(Event.Operation end) {
        clientsBeingServed.remove(end.client());
        boolean hasTimedOut =
                end.op().error() instanceof OpError.Timeout
                        || end.op().error() instanceof OpError.Reply(int code, _) && code == TIMEOUT_CODE;
        if (hasTimedOut && !hasFault()) {
            chains.chargeDeferredDebt();
        } else {
            chains.forgiveDeferredDebt();
        }
    }

    private void noteArrival(Event.Recv recv) {
        inFlight.remove(recv.id());
        if (links.remove(recv.id()) instanceof Link link) {
            cause = link;
            chainTurn = loop.handled();
        }
    }

    private void noteLoss(Event.Lost lost) {
        links.remove(lost.id());
        if (inFlight.remove(lost.id())) {
            chains.noteLoss();
            timers.noteLoss();
            noteFaultUntil(loop.now());
        }
    }

    private void noteFaultUntil(long nanos) {
        faultUntilNanos = Math.max(faultUntilNanos, nanos);
    }

    private void charge(Event.Send send) {
        inFlight.add(send.id());
        workByNode.merge(send.src(), 1L, Long::sum);
        if (timerTurn == loop.handled() && !isWorkForClient()) {
            timers.noteSend();
        } else {
            timers.expectTimeout();
        }
        if (Service.NAMES.contains(send.dest())) {
            passChainOn(send);
        } else {
            Link link = chainTurn == loop.handled() ? chains.extend(cause, send, isWorkForClient()) : Link.first();
            links.put(send.id(), link);
            chains.noteCongestion(link, isCongested() && !hasFault() && !timers.isCatchingUp() ? inFlight.size() : 0);
        }
        int length = send.body().length();
        if (activeFaults.isEmpty()) { // during a fault, a correct node resends a growing backlog
            messageLength.sample(length);
        }

        if (chains.isExhausted()) {
            end(this::storm);
        } else if (messageLength.isSustained()
                && length > FREE_CHARACTERS + requestCharacters * COPIES_PER_NODE * nodes) {
            end(() ->
                    new NodeFailure(
                            Kind.MESSAGE_GROWTH, send.src(), Type.MESSAGE_GROWTH.with(length, requestCharacters)));
        } else if (inFlight.size() > MAX_IN_FLIGHT) {
            end(() -> new NodeFailure(Kind.OVERLOAD, busiestNode(), Type.CONGESTION.with(inFlight.size())));
        }
    }

    /** A message to or from a service does not make a chain longer. */
    private void passChainOn(Event.Send send) {
        if (chainTurn == loop.handled()) {
            links.put(send.id(), cause);
        }
    }

    /** A handler may poll, or fetch a log entry by entry, while its client waits. The client's timeout limits that. */
    private boolean isWorkForClient() {
        return !clientsBeingServed.isEmpty() && !isCongested();
    }

    private boolean isCongested() {
        return inFlight.size() > CONGESTED_IN_FLIGHT;
    }

    /** Whether a fault is active, or has lost or delayed a message in the current window. */
    private boolean hasFault() {
        return !activeFaults.isEmpty() || !nodesDown.isEmpty() || faultUntilNanos >= windowEndNanos - WINDOW_NANOS;
    }

    private void endPastWindows() {
        while (loop.now() >= windowEndNanos) {
            if (hasFault()) {
                chains.forgiveDeferredDebt();
            }
            chains.endWindow();
            timers.endWindow(hasFault(), isCongested());
            if (timers.isExhausted()) {
                end(this::timerLeak);
            }
            windowEndNanos += WINDOW_NANOS;
        }
    }

    private NodeFailure storm() {
        return new NodeFailure(Kind.STORM, busiestNode(), Type.STORM.with(chains.longest()));
    }

    private NodeFailure timerLeak() {
        return new NodeFailure(
                Kind.TIMER_LEAK,
                busiestNode(),
                Type.TIMER_LEAK.with(timers.wakeUpsPerSecond(), timers.messagesPerSecond()));
    }

    private String busiestNode() {
        return Collections.max(workByNode.entrySet(), Map.Entry.comparingByValue()).getKey();
    }

    /** Ends the run after this turn. A script sends on its own thread, and would catch an exception there. */
    private void end(Supplier<NodeFailure> failure) {
        if (!hasEnded) {
            hasEnded = true;
            SimulationAbortedException aborted = new SimulationAbortedException(failure.get());
            loop.soon(() -> {
                throw aborted;
            });
        }
    }
}
