package bench.engine;

import module java.base;
import bench.base.UsageException;
import bench.history.FaultType;

/** The engines that a test can ask for. */
public enum EngineKind {
    /** Upstream Maelstrom. */
    JEPSEN,
    /** The bench, with processes in real time. */
    LIVE,
    /** The bench, in deterministic virtual time. */
    SIM;

    /** The engine that {@code --engine} calls by this name. */
    public static EngineKind named(String name) {
        UsageException.requireOneOf("--engine", name, Engines.NAMES);
        return valueOf(name.toUpperCase(Locale.ROOT));
    }

    /** Upstream Maelstrom 0.2.4 has only partitions. Its main branch also has kills and pauses. */
    public boolean injects(FaultType fault) {
        return switch (this) {
            case JEPSEN -> fault == FaultType.PARTITION;
            case LIVE -> !fault.has(FaultType.Property.NEEDS_VIRTUAL_TIME);
            case SIM -> true;
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
