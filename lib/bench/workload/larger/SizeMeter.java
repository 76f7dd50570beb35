package bench.workload.larger;

import module java.base;
import bench.check.KeyAccess;
import bench.history.Event;
import bench.history.FaultType;
import bench.history.History;
import bench.history.Op;
import bench.history.Partition;
import bench.workload.Settings;

/** Measures the sizes that a history shows, which are all but the latency of services. */
public final class SizeMeter {

    private final KeyAccess.Reader requested;
    private final Settings settings;
    private final Map<Dimension, Integer> largest = new EnumMap<>(Dimension.class);
    private final Map<String, Integer> openRequests = new HashMap<>();
    private final Map<Object, Integer> keyWrites = new HashMap<>();

    /** By node, its writes since the partition began. */
    private final Map<String, Integer> backlogs = new HashMap<>();

    private boolean isPartitioned;

    private SizeMeter(KeyAccess.Reader requested, Settings settings) {
        this.requested = requested;
        this.settings = settings;
    }

    public static Sizes measure(History history, KeyAccess.Reader reader, Settings settings) {
        SizeMeter meter = new SizeMeter(end -> reader.of(history.invocationOf(end)), settings);
        history.ops().forEach(meter::read);
        return new Sizes(Map.copyOf(meter.largest));
    }

    private void read(Op op) {
        if (op.fault().orElse(null) instanceof Event.Fault fault && fault.type() == FaultType.PARTITION) {
            isPartitioned = fault.begins() && !Partition.of(op.value()).isEmpty();
            backlogs.clear();
        } else if (op.isClient() && !op.f().equals("crash")) { // a client crashes without a request
            String node = settings.nodeOf(op.process());
            note(Dimension.OVERLAP, openRequests.merge(node, op.isInvoke() ? 1 : -1, Integer::sum));
            if (!op.isInvoke()) {
                readEnd(node, op);
            }
        }
    }

    private void readEnd(String node, Op end) {
        List<KeyAccess> accesses = requested.of(end);
        note(Dimension.TXN_LENGTH, accesses.size());
        for (KeyAccess access : accesses) {
            if (end.isOk() && access.isWrite()) {
                note(Dimension.KEY_WRITES, keyWrites.merge(access.key(), 1, Integer::sum));
                note(Dimension.KEYS, keyWrites.size());
                note(Dimension.BACKLOG, isPartitioned ? backlogs.merge(node, 1, Integer::sum) : 0);
            }
        }
    }

    private void note(Dimension dimension, int size) {
        largest.merge(dimension, size, Math::max);
    }
}
