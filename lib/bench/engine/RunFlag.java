package bench.engine;

/** Settings of a run that do not change its history. All are off by default. */
public enum RunFlag {
    /** Prints what the nodes log. */
    LOG_STDERR,
    /** Prints messages as they are sent. */
    LOG_NET_SEND,
    /** Prints messages as they are received. */
    LOG_NET_RECV,
    /** Gives processes time to exit by themselves, because some write reports only then. */
    LET_NODES_END,
    /** The run is stored with a mark that lets {@code maelstrom watch} delete it later. */
    DISPOSABLE,
    /** A program reads the result, which describes the whole run even if people are shown a shrunk one. */
    JSON_RESULT
}
