package bench.engine;

/** Switches that affect how a run is hosted, printed, ended or stored, but not its test. All are off by default. */
public enum RunFlag {
    /** Simulates Java as separate processes, even if it could run in-process. */
    SEPARATE_PROCESSES,
    /** Prints what the nodes write to stderr. */
    LOG_STDERR,
    /** Prints messages as they are sent. */
    LOG_NET_SEND,
    /** Prints messages as they are received. */
    LOG_NET_RECV,
    /** Gives processes time to exit by themselves, because some write a report on leaks or coverage only then. */
    LET_NODES_END,
    /** Marks the stored run as one that {@code maelstrom watch} may delete later. */
    DISPOSABLE,
    /** Makes the result describe the whole run, for a program that reads it, even if people are shown a shrunk run. */
    JSON_RESULT
}
