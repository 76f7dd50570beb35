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
    /** Other runs follow if this one is valid, so its verdict is not final. */
    PROVISIONAL,
    /** The run is stored with a mark that lets {@code maelstrom watch} delete it later. */
    DISPOSABLE,
    /** Only the findings are wanted, so the run leaves no files. */
    UNSTORED
}
