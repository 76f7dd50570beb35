package bench.engine;

import module java.base;
import bench.base.UsageException;
import bench.history.FaultType;

/** The ways to run a test that the user can choose with {@code --engine}. */
public enum EngineKind {
    /** Upstream Maelstrom, which is built on Jepsen. */
    JEPSEN,
    /** The bench, with a process for each node, in real time. */
    LIVE,
    /** The bench's deterministic simulator, in virtual time. */
    SIM;

    /**
     * Returns the engine for a value of {@code --engine}, such as {@code sim}.
     *
     * @throws UsageException if no engine has this name
     */
    public static EngineKind named(String name) {
        UsageException.requireOneOf("--engine", name, Engines.NAMES);
        return valueOf(name.toUpperCase(Locale.ROOT));
    }

    /**
     * Whether this engine can inject a type of fault. Upstream Maelstrom 0.2.4 has only partitions, although its main
     * branch also has kills and pauses.
     */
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
