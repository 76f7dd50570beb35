package bench.check.liveness;

/**
 * How much the nodes of a workload must coordinate before they answer a client. This decides in which cases the
 * liveness checks allow a node to refuse a request.
 */
public enum Coordination {

    /** Requests never conflict, so a node has no reason to refuse one. */
    NONE,

    /** A node may refuse a request that conflicts with another. */
    CONFLICTS,

    /** Nodes may also elect a leader. That takes time, and the followers may refuse all requests. */
    CONSENSUS
}
