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
import bench.run.client.RpcClient;
import bench.run.monitor.InvariantChecker;
import bench.run.result.RunResult;
import tools.jackson.databind.node.ObjectNode;

/** A simulation whose caller takes the place of the workload and the nemesis. Time stands still between two calls. */
public final class SteppedRun implements AutoCloseable {

    private final NodeDisks disks = NodeDisks.temporary();
    private final SimulatedLauncher launcher;
    private final EventLoop loop;
    private final Journal journal;
    private final Testbed bed;
    private final Deque<Client> idleClients = new ArrayDeque<>();
    private final Set<String> killed = new HashSet<>();
    private int processes;

    /** A client in the network, with its process in the history. */
    private record Client(RpcClient rpc, int process) {}

    /** A node has crashed, is stuck, or floods the network, so the simulation cannot go on. */
    public static final class BrokenException extends RuntimeException {
        private BrokenException(NodeFailure failure) {
            super(failure.node() + " " + failure.reason());
        }
    }

    /** @param patience how long a node may compute, or wait for anything but input, before it counts as stuck */
    public SteppedRun(
            TestOptions options,
            NodeFactory nodes,
            Journal events,
            Duration patience,
            List<Supplier<InvariantChecker.Condition>> invariants) {
        launcher = new SimulatedLauncher(options, nodes, disks::of, events, patience, invariants);
        loop = launcher.loop;
        journal = Journal.all(List.of(events, launcher.budget, launcher.invariants));
        bed = new Testbed(options, loop, launcher, launcher.wallClocks, true, journal);
        idleClients.push(newClient());
    }

    /** Launches the nodes, and waits until they have answered {@code init}. */
    public void start() {
        runUntilStopped(() -> {
            bed.watch(() -> {});
            bed.startNodes(loop::stop);
        });
    }

    public void advance(Duration time) {
        runUntilStopped(() -> loop.after(time.toNanos(), loop::stop));
    }

    /** Sends a request from a client that has no other one under way. No time passes. */
    public CompletableFuture<RpcClient.Answer> send(String node, ObjectNode body, Duration timeout) {
        String type = body.path("type").asString();
        CompletableFuture<RpcClient.Answer> result = new CompletableFuture<>();
        runNow(() -> {
            Client client = idleClients.isEmpty() ? newClient() : idleClients.pop();
            record(client, node, Op.Type.INVOKE, type, body, null);
            client.rpc.call(
                    node,
                    body,
                    timeout.toMillis(),
                    answer -> {
                        switch (answer) {
                            case RpcClient.Reply reply -> record(client, node, Op.Type.OK, type, reply.body(), null);
                            case RpcClient.Failure(int code, String text, _) ->
                                    record(client, node, Op.Type.INFO, type, body, new OpError.Reply(code, text));
                            case RpcClient.Silence _ ->
                                    record(client, node, Op.Type.INFO, type, body, new OpError.Timeout());
                        }
                        // As in Jepsen, a process does not go on after an unknown outcome.
                        idleClients.push(
                                answer instanceof RpcClient.Reply ? client : new Client(client.rpc, processes++));
                        result.complete(answer);
                    });
        });
        return result;
    }

    /** Runs until a request has its answer, or has timed out. */
    public RpcClient.Answer await(CompletableFuture<RpcClient.Answer> answer) {
        runUntilStopped(() -> answer.thenRun(loop::stop));
        return answer.resultNow();
    }

    private Client newClient() {
        return new Client(bed.newClient(), processes++);
    }

    private void record(Client client, String node, Op.Type type, String f, ObjectNode body, OpError error) {
        String fields = body.deepCopy().remove(List.of("type", "msg_id", "in_reply_to")).toString();
        Op op = bed.recorder.add(loop.now(), type, client.process, f, fields, error, List.of());
        journal.record(loop.now(), new Event.Operation(op, node, client.rpc.id()));
    }

    /** Holds back the messages of a link until {@link #release}. */
    public void hold(String src, String dest) {
        runNow(() -> {
            if (!bed.network.isHeld(src, dest)) {
                bed.network.hold(src, dest);
                bed.noteFault(holdFault(src, dest, true));
            }
        });
    }

    public void release(String src, String dest) {
        if (!bed.network.isHeld(src, dest)) {
            throw new IllegalStateException("the messages from " + src + " to " + dest + " are not held");
        }
        runNow(() -> {
            bed.noteFault(holdFault(src, dest, false));
            bed.network.release(src, dest);
        });
    }

    /** Each link is a fault of its own, because it ends by itself. The name must be a keyword of EDN. */
    private static Event.Fault holdFault(String src, String dest, boolean begins) {
        return new Event.Fault(FaultType.HOLD, "hold-" + src + "->" + dest, begins, FaultTarget.ALL);
    }

    /** Drops the messages of this type between servers, until {@link #stopDropping}. */
    public void drop(String type) {
        runNow(() -> {
            if (!bed.network.isDropping()) {
                bed.noteFault(new Event.Fault(FaultType.DROP, true, FaultTarget.ALL));
            }
            bed.network.drop(type);
        });
    }

    public void stopDropping() {
        if (bed.network.isDropping()) {
            runNow(() -> {
                bed.network.stopDropping();
                bed.noteFault(new Event.Fault(FaultType.DROP, false, FaultTarget.ALL));
            });
        }
    }

    /** Replaces the current partition. An empty one heals the network. */
    public void partition(Partition partition) {
        runNow(() -> {
            bed.faults.end(FaultType.PARTITION);
            if (!partition.isEmpty()) {
                bed.faults.begin(FaultType.PARTITION, partition);
            }
        });
    }

    public void kill(String node) {
        runNow(() -> {
            if (killed.add(node)) {
                bed.cluster.kill(node);
                bed.noteFault(new Event.Fault(FaultType.KILL, true, FaultTarget.of(node)));
            }
        });
    }

    /** Starts a node again. If it is running, it is killed first. */
    public void restart(String node) {
        kill(node);
        runNow(() -> {
            killed.remove(node);
            bed.restart(node);
            if (killed.isEmpty()) {
                bed.noteFault(new Event.Fault(FaultType.KILL, false, FaultTarget.ALL));
            }
        });
    }

    /** What has happened so far. */
    public RunResult result() {
        return bed.result();
    }

    /** How an invariant was broken. No time passes after that. */
    public Optional<Violation> brokenInvariant() {
        return launcher.invariants.violation();
    }

    private void runNow(Runnable action) {
        runUntilStopped(() -> {
            action.run();
            loop.stop();
        });
    }

    private void runUntilStopped(Runnable firstEvent) {
        if (bed.failure().isEmpty()) {
            Simulator.watch(
                    launcher,
                    TestRun.Observer.NOBODY,
                    Executors.callable(() -> {
                        loop.soon(firstEvent);
                        bed.runLoop();
                    }),
                    failure -> bed.abandon(launcher.budget.diagnose(failure)));
        }
        brokenInvariant()
                .ifPresent(broken -> {
                    throw new AssertionError(String.join("\n", broken.proof().lines(Violation.Clients.BY_PROCESS)));
                });
        bed.failure()
                .ifPresent(failure -> {
                    throw new BrokenException(failure);
                });
    }

    @Override
    public void close() {
        try (disks) {
            bed.killAll();
        }
    }
}
