package bench.workload.larger;

import module java.base;

/** A size of a run on which a node's behaviour can depend. */
public enum Dimension {
    /** Requests that one node has at the same time. */
    OVERLAP,
    /** Acknowledged writes to one key. A set and a counter are one key. */
    KEY_WRITES,
    /** Writes that one node acknowledges during one partition. */
    BACKLOG,
    /** Keys that are written. */
    KEYS,
    /** Steps of one transaction. */
    TXN_LENGTH,
    /** Milliseconds until a service such as lin-kv answers. */
    SERVICE_LATENCY
}
