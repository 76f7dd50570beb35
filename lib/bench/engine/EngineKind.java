package bench.engine;

import module java.base;
import bench.base.UsageException;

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

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
