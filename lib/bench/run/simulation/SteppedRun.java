package bench.run.simulation;

import module java.base;
import bench.check.Violation;
import bench.history.Event;
import bench.history.FaultTarget;
import bench.history.FaultType;
import bench.history.Journal;
import bench.history.Op;
import bench.history.OpError;
import bench.history.Partition;
import bench.net.EventLoop;
import bench.node.NodeDisks;
import bench.node.NodeFactory;
import bench.node.NodeFailure;
import bench.run.Simulator;
import bench.run.TestOptions;
import bench.run.TestRun;
import bench.run.Testbed;
import bench.run.budget.EarlyStops;
import bench.run.client.RpcClient;
import bench.run.monitor.InvariantChecker;
import bench.run.result.RunResult;
import tools.jackson.databind.node.ObjectNode;

/**
 * A simulation that its caller drives step by step, in place of a workload and a nemesis. The test kit's clusters are
 * built on it.
 *
 * <p>Virtual time passes only in {@link #start}, {@link #advance} and {@link #await}. Each step throws an {@link
 * AssertionError} once an invariant is broken, and a {@link BrokenException} once a node has broken the run.
 */
public final class SteppedRun implements AutoCloseable {

    /** The fields of a message that are left out of an operation's value in the history. */
    private static final List<String> PROTOCOL_FIELDS = List.of("type", "msg_id", "in_reply_to");

    private final NodeDisks disks = NodeDisks.temporary();
    private final SimulatedLauncher launcher;
    private final EventLoop loop;
    private final Journal journal;
    private final Testbed bed;
    private final Function<NodeFailure, Optional<String>> adviser;
    private final Deque<Client> idleClients = new ArrayDeque<>();
    private final Set<String> killedNodes = new HashSet<>();
    private int nextProcess;

    /** The sum of all partitions since the network was last healed. */
    private Partition activePartition = Partition.NONE;

    /** A client in the network, with the number of its current process in the history. */
    private record Client(RpcClient rpc, int process) {}

    /** A request that a client has sent to a node. */
    private record Request(Client client, String node, String type, ObjectNode body) {}

    /** A node has crashed, is stuck, or floods the network, so the simulation cannot go on. */
    public static final class BrokenException extends RuntimeException {
        private BrokenException(NodeFailure failure, Optional<String> advice) {
            super(failure.node() + " " + failure.reason() + advice.map("\n"::concat).orElse(""));
        }
    }

    /**
     * Creates a simulation whose nodes have not started yet.
     *
     * @param events gets all events of the run
     * @param stuckTimeout how long a node may compute, or wait for anything but input, before it counts as stuck
     * @param adviser returns what the user can do about a failure of a node, for the message of the exception
     */
    public SteppedRun(
            TestOptions options,
            NodeFactory nodes,
            Journal events,
            Duration stuckTimeout,
            List<Supplier<InvariantChecker.Condition>> invariants,
            Function<NodeFailure, Optional<String>> adviser) {
        this.adviser = adviser;
        launcher = new SimulatedLauncher(options, nodes, disks::of, events, stuckTimeout, invariants, EarlyStops.NONE);
        loop = launcher.loop;
        journal = Journal.all(List.of(events, launcher.budget, launcher.invariants));
        bed = new Testbed(options, loop, launcher, launcher.wallClocks, launcher.stops, journal);
        idleClients.push(newClient());
    }

    /** Launches the nodes, and waits until they have answered {@code init}. */
    public void start() {
        step(() -> {
            bed.watch(() -> {});
            bed.startNodes();
        });
    }

    /** Lets this much virtual time pass. */
    public void advance(Duration time) {
        step(() -> loop.sleep(time.toNanos()));
    }

    // ---- requests ----

    /** Sends a request from a client that has no other request in flight. No time passes. */
    public CompletableFuture<RpcClient.Answer> send(String node, ObjectNode body, Duration timeout) {
        String type = body.path("type").asString();
        CompletableFuture<RpcClient.Answer> result = new CompletableFuture<>();
        step(() -> {
            Client client = idleClients.isEmpty() ? newClient() : idleClients.pop();
            call(new Request(client, node, type, body), timeout, result);
        });
        return result;
    }

    /** Lets time pass until a request has its answer, or has timed out. */
    public RpcClient.Answer await(CompletableFuture<RpcClient.Answer> answer) {
        step(() -> loop.await(answer));
        return answer.resultNow();
    }

    private void call(Request request, Duration timeout, CompletableFuture<RpcClient.Answer> result) {
        Consumer<RpcClient.Answer> onAnswer =
                answer -> {
                    recordAnswer(request, answer);
                    makeIdle(request.client(), answer);
                    result.complete(answer);
                };
        record(request, Op.Type.INVOKE, request.body(), /* error= */ null);
        request.client().rpc().send(request.node(), request.body(), timeout.toMillis(), onAnswer);
    }

    private Client newClient() {
        return new Client(bed.newClient(), nextProcess++);
    }

    /** Frees a client for the next request. As in Jepsen, it goes on as a new process after an unknown outcome. */
    private void makeIdle(Client client, RpcClient.Answer answer) {
        boolean isOutcomeKnown = answer instanceof RpcClient.Reply;
        idleClients.push(isOutcomeKnown ? client : new Client(client.rpc(), nextProcess++));
    }

    private void recordAnswer(Request request, RpcClient.Answer answer) {
        switch (answer) {
            case RpcClient.Reply reply -> record(request, Op.Type.OK, reply.body(), /* error= */ null);
            case RpcClient.Failure(int code, String text, _) ->
                    record(request, Op.Type.INFO, request.body(), new OpError.Reply(code, text));
            case RpcClient.Silence _ -> record(request, Op.Type.INFO, request.body(), new OpError.Timeout());
        }
    }

    /** Records the beginning or the end of an operation in the history and the journal. */
    private void record(Request request, Op.Type opType, ObjectNode body, OpError error) {
        Client client = request.client();
        String value = body.deepCopy().remove(PROTOCOL_FIELDS).toString();
        Op op = bed.recorder.add(loop.now(), opType, client.process(), request.type(), value, error, List.of());
        journal.record(loop.now(), new Event.Operation(op, request.node(), client.rpc().id()));
    }

    // ---- faults ----

    /** Holds back the messages from {@code src} to {@code dest}, until {@link #release}. */
    public void hold(String src, String dest) {
        step(() -> {
            if (!bed.network.isHeld(src, dest)) {
                bed.network.hold(src, dest);
                bed.recordFault(holdFault(src, dest, /* begins= */ true));
            }
        });
    }

    /** Ends a {@link #hold}, so that the held messages can be delivered. */
    public void release(String src, String dest) {
        if (!bed.network.isHeld(src, dest)) {
            throw new IllegalStateException("the messages from " + src + " to " + dest + " are not held");
        }
        step(() -> {
            bed.recordFault(holdFault(src, dest, /* begins= */ false));
            bed.network.release(src, dest);
        });
    }

    /** Returns the fault of one held link. Each link has a name of its own, because it is released separately. */
    private static Event.Fault holdFault(String src, String dest, boolean begins) {
        String name = "hold-" + src + "->" + dest; // must be a valid EDN keyword
        return new Event.Fault(FaultType.HOLD, name, begins, FaultTarget.ALL);
    }

    /** Drops the messages of this type between servers, until {@link #stopDropping}. */
    public void drop(String type) {
        step(() -> {
            if (!bed.network.isDropping()) {
                bed.recordFault(Event.Fault.beginOf(FaultType.DROP, FaultTarget.ALL));
            }
            bed.network.drop(type);
        });
    }

    /** Ends {@link #drop} for all types of message. */
    public void stopDropping() {
        if (bed.network.isDropping()) {
            step(() -> {
                bed.network.stopDropping();
                bed.recordFault(Event.Fault.endOf(FaultType.DROP));
            });
        }
    }

    /**
     * Adds a partition to the active ones, until {@link #heal}.
     *
     * <p>In the journal, partitions add up, as those of a scenario do, so a trace shows each with its real end. The
     * history follows Jepsen, which has one partition at a time: the old one stops, and the sum starts.
     */
    public void partition(Partition added) {
        step(() -> {
            if (!activePartition.isEmpty()) {
                bed.recordFaultInHistory(Event.Fault.endOf(FaultType.PARTITION));
            }
            activePartition = activePartition.plus(added);
            if (!activePartition.isEmpty()) {
                bed.network.cut(added);
                bed.recordFaultInHistory(Event.Fault.beginOf(FaultType.PARTITION, activePartition));
                bed.recordFaultInJournal(Event.Fault.beginOf(FaultType.PARTITION, added));
            }
        });
    }

    /** Ends all partitions. */
    public void heal() {
        step(() -> {
            if (!activePartition.isEmpty()) {
                bed.network.heal();
                bed.recordFault(Event.Fault.endOf(FaultType.PARTITION));
            }
            activePartition = Partition.NONE;
        });
    }

    /** Kills a node, unless it is already down. */
    public void kill(String node) {
        step(() -> {
            boolean wasRunning = killedNodes.add(node);
            if (wasRunning) {
                bed.cluster.kill(node);
                bed.recordFault(Event.Fault.beginOf(FaultType.KILL, FaultTarget.of(node)));
            }
        });
    }

    /** Starts a node again. If the node is running, it is killed first. */
    public void restart(String node) {
        kill(node);
        step(() -> {
            killedNodes.remove(node);
            bed.launchWithInit(node);
            if (killedNodes.isEmpty()) { // in a history, a kill ends only for all nodes together
                bed.recordFault(Event.Fault.endOf(FaultType.KILL));
            }
        });
    }

    // ---- results ----

    /** Returns the result of what has happened so far. */
    public RunResult result() {
        return bed.result();
    }

    /** Returns the violation of the first invariant that was broken, if any. */
    public Optional<Violation> brokenInvariant() {
        return launcher.invariants.violation();
    }

    // ---- the event loop ----

    /** Runs the events that are due, and then an action, under the simulator's watchdog. */
    private void step(Runnable action) {
        Runnable steps =
                () -> {
                    loop.sleep(0);
                    action.run();
                };
        Callable<Object> simulation = Executors.callable(() -> bed.runUnlessBroken(steps));
        Simulator.watch(launcher, TestRun.Observer.NOBODY, simulation, this::abandon);

        Optional<Violation> violation = brokenInvariant();
        if (violation.isPresent()) {
            throw new AssertionError(String.join("\n", violation.get().proof().lines(Violation.Clients.BY_PROCESS)));
        }
        if (bed.failure().isPresent()) {
            throw new BrokenException(bed.failure().get(), adviser.apply(bed.failure().get()));
        }
    }

    private RunResult abandon(NodeFailure failure) {
        return bed.abandon(launcher.budget.diagnose(failure));
    }

    /** Kills all nodes, and deletes their disks. */
    @Override
    public void close() {
        try (disks) {
            bed.killAll();
        }
    }
}
