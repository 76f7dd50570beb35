package bench.run.probe;

import module java.base;
import bench.check.liveness.ProbeChecker;
import bench.history.History;
import bench.history.Op;
import bench.net.EventLoop;
import bench.net.nemesis.Faults;
import bench.run.Plan;
import bench.run.client.Interpreter;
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

    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final EventLoop loop;
    private final List<String> nodes;
    private final Faults faults;
    private final Interpreter clients;
    private final History.Recorder history;
    private boolean hasFailed;

    public Prober(EventLoop loop, List<String> nodes, Faults faults, Interpreter clients, History.Recorder history) {
        this.loop = loop;
        this.nodes = nodes;
        this.faults = faults;
        this.clients = clients;
        this.history = history;
    }

    /** Whether a probe was never served. The run must then end. */
    public boolean hasFailed() {
        return hasFailed;
    }

    /** Begins a probe now, and calls {@code done} when it is served or has failed. All clients must be idle. */
    public void probe(String node, Invocation request, Runnable done) {
        new Probe(reachableFrom(node), request.asProbe(), done).beginPass();
    }

    /** Returns the nodes on this node's side of the partition, or all nodes if there is none. This node comes first. */
    private List<String> reachableFrom(String node) {
        List<String> side = new ArrayList<>(faults.partition().sideOf(node, nodes));
        Collections.rotate(side, -side.indexOf(node));
        return side;
    }

    /** A probe that is in progress. */
    private final class Probe {
        private final List<String> side;
        private final Runnable done;
        private final long deadlineNanos = loop.now() + ProbeChecker.LIMIT_NANOS;
        private Invocation nextTry;

        /** The last pass begins after the deadline, so that a cluster which recovers just in time is still asked. */
        private boolean isLastPass;

        Probe(List<String> side, Invocation firstTry, Runnable done) {
            this.side = side;
            this.nextTry = firstTry;
            this.done = done;
        }

        void beginPass() {
            isLastPass = loop.now() >= deadlineNanos;
            ask(0);
        }

        /** Makes one try on the node at this position of the side. */
        private void ask(int position) {
            Plan.Call call = new Plan.Call(loop.now(), side.get(position), /* worker= */ 0, nextTry);
            nextTry = nextTry.asRetry();
            clients.play(List.of(call), () -> afterTry(position, history.lastOfClient()));
        }

        private void afterTry(int position, Op end) {
            if (ProbeChecker.isServed(end)) {
                done.run();
            } else if (position + 1 < side.size() && mayOthersServe(position, end)) {
                ask(position + 1);
            } else if (isLastPass) {
                hasFailed = true;
                done.run();
            } else {
                loop.after(PAUSE_NANOS, this::beginPass);
            }
        }

        /** Whether the pass goes on to the next node, after the try at this position has failed. */
        private boolean mayOthersServe(int position, Op failed) {
            if (failed.f().equals("write")) {
                return true;
            }
            // A read gets beyond position 0 only if the probed node has refused it.
            return position > 0 || failed.error().isUnavailable();
        }
    }
}
