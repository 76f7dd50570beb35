package bench.workload;

import module java.base;
import bench.history.Op;

/**
 * Says which nodes need not serve requests, in a cluster whose members change.
 *
 * @param outsiders the nodes that are no members at the end of the run
 * @param wentToOutsider whether an operation's node was no member then, or is none at the end
 */
public record Membership(Set<String> outsiders, Predicate<Op> wentToOutsider) {

    /** All nodes are members all the time. */
    public static final Membership FIXED = new Membership(Set.of(), _ -> false);
}
