package bench.workload.larger;

import module java.base;

/**
 * A way in which one run can be larger than another. Some bugs show only beyond a certain size, such as the capacity of
 * a buffer, so a search varies each of these.
 */
public enum Dimension {
    /** The number of client requests that one node has at the same time. */
    OVERLAP,
    /** The number of acknowledged writes to one key. A whole set or counter counts as one key. */
    KEY_WRITES,
    /** The number of writes that one node acknowledges during one partition. */
    BACKLOG,
    /** The number of keys that are written. */
    KEYS,
    /** The number of micro-operations in one transaction. */
    TXN_LENGTH,
    /** The time until a service such as lin-kv answers, in milliseconds. */
    SERVICE_LATENCY
}
