package bench.net.nemesis;

import module java.base;
import bench.history.FaultTarget;
import bench.history.KillPoint;
import bench.net.EventLoop;
import bench.net.Node;

/**
 * Carries out the kills of a scenario or a replay that must land at a certain place in a node's code.
 *
 * <p>For example, {@code 1.5 s kill n1 before send #2} does nothing at 1.5 s. From then on, it counts how often n1 gets
 * to the place "before send", and kills the node the second time.
 */
public final class PlannedKills implements Node.KillSwitch {

    private final EventLoop loop;
    private final Consumer<FaultTarget> kill;
    private final StepPlaces places;

    /** The kills that have not happened yet, in the order of their times. */
    private final List<PendingKill> pending = new ArrayList<>();

    private static final class PendingKill {

        /** The time from which passes count. */
        private final long fromNanos;

        private final KillPoint point;

        /** How often the node has got to the place since that time. */
        private int passes;

        PendingKill(long fromNanos, KillPoint point) {
            this.fromNanos = fromNanos;
            this.point = point;
        }

        boolean waitsFor(KillPoint reached) {
            return point.node().equals(reached.node()) && point.place().equals(reached.place());
        }
    }

    /** @param kill kills a node. It is called from the event loop, after the node has stopped running */
    public PlannedKills(EventLoop loop, Consumer<FaultTarget> kill) {
        this.loop = loop;
        this.kill = kill;
        this.places = new StepPlaces(loop);
    }

    /** Plans a kill at this point, counting passes from this time on. Kills must be added in the order of time. */
    public void add(long nanos, KillPoint point) {
        pending.add(new PendingKill(nanos, point));
    }

    @Override
    public boolean kills(String node, String place) {
        KillPoint reached = places.recordPass(node, place);
        for (int i = 0; i < pending.size(); i++) {
            PendingKill candidate = pending.get(i);
            if (candidate.fromNanos > loop.now()) {
                break;
            }
            if (!candidate.waitsFor(reached)) {
                continue;
            }
            candidate.passes++;
            if (candidate.passes == candidate.point.occurrence()) {
                pending.remove(i);
                loop.soon(() -> kill.accept(reached));
                return true;
            }
        }
        return false;
    }

    /**
     * Kills the nodes that should have got to their kill points by now, and returns the points that they have missed.
     * Call it when their restart is due.
     */
    public List<KillPoint> killOverdue() {
        List<KillPoint> missed = new ArrayList<>();
        while (!pending.isEmpty() && pending.getFirst().fromNanos < loop.now()) {
            KillPoint point = pending.removeFirst().point;
            missed.add(point);
            kill.accept(FaultTarget.of(point.node()));
        }
        return missed;
    }

    /** Drops all kills that have not happened yet. */
    public void cancel() {
        pending.clear();
    }
}
