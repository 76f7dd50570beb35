package bench.workload.larger;

import module java.base;
import bench.check.KeyAccess;
import bench.history.Event;
import bench.history.FaultType;
import bench.history.History;
import bench.history.Op;
import bench.history.Partition;
import bench.workload.Settings;

/**
 * Measures how large a finished run was, in each {@link Dimension} except the latency of services, which a history does
 * not show.
 */
public final class SizeMeter {

    private final History history;
    private final KeyAccess.Reader accessReader;
    private final Settings settings;

    private final Map<Dimension, Integer> largestSizes = new EnumMap<>(Dimension.class);
    private final Map<String, Integer> requestsInFlightByNode = new HashMap<>();
    private final Map<Object, Integer> writesByKey = new HashMap<>();

    /** By node, the writes that it has acknowledged since the current partition began. */
    private final Map<String, Integer> partitionWritesByNode = new HashMap<>();

    private boolean isPartitioned;

    private SizeMeter(History history, KeyAccess.Reader accessReader, Settings settings) {
        this.history = history;
        this.accessReader = accessReader;
        this.settings = settings;
    }

    /**
     * Returns the largest size that the history reaches in each dimension.
     *
     * @param accessReader finds the keys that an operation reads and writes
     */
    public static Sizes measure(History history, KeyAccess.Reader accessReader, Settings settings) {
        SizeMeter meter = new SizeMeter(history, accessReader, settings);
        history.ops().forEach(meter::count);
        return new Sizes(Map.copyOf(meter.largestSizes));
    }

    private void count(Op op) {
        Optional<Event.Fault> fault = op.fault();
        if (fault.isPresent() && fault.get().type() == FaultType.PARTITION) {
            isPartitioned = fault.get().begins() && !Partition.of(op.value()).isEmpty();
            partitionWritesByNode.clear();
        } else if (op.isClient() && !op.f().equals("crash")) { // a client crashes without sending a request
            countRequest(op);
        }
    }

    private void countRequest(Op op) {
        String node = settings.nodeOf(op);
        int requestsInFlight = requestsInFlightByNode.merge(node, op.isInvoke() ? 1 : -1, Integer::sum);
        noteSize(Dimension.OVERLAP, requestsInFlight);
        if (op.isInvoke()) {
            return;
        }

        List<KeyAccess> accesses = accessReader.of(history.invocationOf(op));
        noteSize(Dimension.TXN_LENGTH, accesses.size());
        for (KeyAccess access : accesses) {
            if (op.isOk() && access.isWrite()) {
                countAcknowledgedWrite(node, access.key());
            }
        }
    }

    private void countAcknowledgedWrite(String node, Object key) {
        int writesToKey = writesByKey.merge(key, 1, Integer::sum);
        noteSize(Dimension.KEY_WRITES, writesToKey);
        noteSize(Dimension.KEYS, writesByKey.size());

        int writesDuringPartition = isPartitioned ? partitionWritesByNode.merge(node, 1, Integer::sum) : 0;
        noteSize(Dimension.BACKLOG, writesDuringPartition);
    }

    private void noteSize(Dimension dimension, int size) {
        largestSizes.merge(dimension, size, Math::max);
    }
}
