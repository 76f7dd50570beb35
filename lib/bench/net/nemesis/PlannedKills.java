package bench.net.nemesis;

import module java.base;
import bench.history.FaultTarget;
import bench.history.KillPoint;
import bench.net.EventLoop;
import bench.net.Node;

/** The kills of a scenario or of a replay that wait until their node gets to a {@link KillPoint}. */
public final class PlannedKills implements Node.KillSwitch {

    private final EventLoop loop;
    private final Consumer<FaultTarget> kill;

    /** In the order of time. */
    private final List<Planned> waiting = new ArrayList<>();

    private final StepPlaces places;

    private static final class Planned {
        private final long nanos;
        private final KillPoint point;
        private int passes;

        Planned(long nanos, KillPoint point) {
            this.nanos = nanos;
            this.point = point;
        }

        /** Counts a pass of its node at its place. Returns whether that is the last one. */
        boolean countPass(KillPoint reached) {
            return point.node().equals(reached.node())
                    && point.place().equals(reached.place())
                    && ++passes == point.occurrence();
        }
    }

    /** @param kill is called between two steps, after a node has stopped */
    public PlannedKills(EventLoop loop, Consumer<FaultTarget> kill) {
        this.loop = loop;
        this.kill = kill;
        this.places = new StepPlaces(loop);
    }

    public void add(long nanos, KillPoint point) {
        waiting.add(new Planned(nanos, point));
    }

    @Override
    public boolean kills(String id, String place) {
        KillPoint reached = places.pass(id, place);
        for (int i = 0; i < waiting.size() && waiting.get(i).nanos <= loop.now(); i++) {
            if (waiting.get(i).countPass(reached)) {
                waiting.remove(i);
                loop.soon(() -> kill.accept(reached));
                return true;
            }
        }
        return false;
    }

    /** Kills the nodes that have not got to their points, because their restart is due. Returns those points. */
    public List<KillPoint> killOverdue() {
        List<KillPoint> missed = new ArrayList<>();
        while (!waiting.isEmpty() && waiting.getFirst().nanos < loop.now()) {
            missed.add(waiting.removeFirst().point);
            kill.accept(FaultTarget.of(missed.getLast().node()));
        }
        return missed;
    }

    public void cancel() {
        waiting.clear();
    }
}
