package bench.workload;

import module java.base;
import bench.check.KeyAccess;
import bench.workload.OperationType.FailsOn;
import bench.workload.generator.Invocation;

/** Maelstrom's grow-only set, {@code g-set}. Its final reads are not flagged as final. */
public final class GSet extends SetWorkload {

    public GSet(Settings settings) {
        super(settings, "add", "element", "value", new Invocation("read", null));
    }

    @Override
    public List<OperationType> operations() {
        return List.of(new OperationType("add", "7", KeyAccess::ofWrite, FailsOn.NO_ERROR),
                new OperationType("read", "nil", KeyAccess::ofRead, FailsOn.NO_ERROR));
    }
}
