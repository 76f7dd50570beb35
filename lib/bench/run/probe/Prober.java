package bench.run.probe;

import module java.base;
import bench.check.liveness.ProbeChecker;
import bench.history.History;
import bench.history.Op;
import bench.net.EventLoop;
import bench.net.nemesis.Faults;
import bench.run.Plan;
import bench.run.budget.EarlyStops;
import bench.run.client.Interpreter;
import bench.run.client.RetryDeadline;
import bench.workload.generator.Invocation;

/**
 * Repeats one read or write until it is served, or until {@link ProbeChecker#LIMIT_NANOS} have passed. Each try is an
 * ordinary operation of the history, so the workload's checker sees its result.
 *
 * <p>The tries come in <i>passes</i>, with a pause between them. Any node that the probed node can reach may serve a
 * write, so a pass asks these nodes in turn. A read must be served by the probed node itself, unless that node refuses
 * it like a follower, with error 11.
 *
 * <p>A probe draws no random numbers. So a scenario needs only its first try to repeat all of them.
 */
public final class Prober {

    private final EventLoop loop;
    private final List<String> nodes;
    private final Faults faults;
    private final Interpreter clients;
    private final History.Recorder history;
    private final long limitNanos;
    private boolean hasFailed;

    public Prober(
            EventLoop loop,
            List<String> nodes,
            Faults faults,
            Interpreter clients,
            History.Recorder history,
            EarlyStops stops) {
        this.loop = loop;
        this.nodes = nodes;
        this.faults = faults;
        this.clients = clients;
        this.history = history;
        this.limitNanos = stops.waitNanos(ProbeChecker.LIMIT_NANOS);
    }

    /** Whether a probe was never served. The run must then end. */
    public boolean hasFailed() {
        return hasFailed;
    }

    /** Begins a probe now, and returns when it is served or has failed. All clients must be idle. */
    public void probe(String node, Invocation request) {
        List<String> side = reachableFrom(node);
        Iterator<Invocation> tries = Stream.iterate(request.asProbe(), Invocation::asRetry).iterator();
        RetryDeadline deadline = RetryDeadline.fixed(loop, limitNanos);
        Op last = deadline.retryUntil(ProbeChecker::isServed, () -> askInTurn(side, tries));
        hasFailed = !ProbeChecker.isServed(last);
    }

    /** Returns the nodes on this node's side of the partition, or all nodes if there is none. This node comes first. */
    private List<String> reachableFrom(String node) {
        List<String> side = new ArrayList<>(faults.partition().sideOf(node, nodes));
        Collections.rotate(side, -side.indexOf(node));
        return side;
    }

    /** Makes one pass, and returns the end of its last try. */
    private Op askInTurn(List<String> side, Iterator<Invocation> tries) {
        Iterator<String> others = side.iterator();
        Op end = ask(others.next(), tries.next());
        if (ProbeChecker.isServed(end)) {
            return end;
        }
        boolean mayOthersServe = end.f().equals("write") || end.error().isUnavailable();
        while (mayOthersServe && others.hasNext() && !ProbeChecker.isServed(end)) {
            end = ask(others.next(), tries.next());
        }
        return end;
    }

    /** Makes one try, and returns the entry of the history that ends it. */
    private Op ask(String node, Invocation request) {
        clients.play(List.of(new Plan.Call(loop.now(), node, /* worker= */ 0, request)));
        return history.lastOfClient();
    }
}
