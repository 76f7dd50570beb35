package bench.report.explain.trace.choose;

import module java.base;
import bench.engine.replay.Turn;
import bench.history.Op;
import bench.node.stack.Wait;
import bench.report.explain.trace.Trace.Role;
import bench.report.explain.trace.timeline.Entry;
import bench.report.explain.trace.timeline.MessageEntry;
import bench.report.explain.trace.timeline.Owner;
import bench.report.explain.trace.timeline.Timeline;
import bench.report.explain.trace.timeline.TurnEntries;
import bench.report.explain.trace.timeline.WaitGraph;

/**
 * Decides how much an event that only a replay has recorded, such as a timer or a wait, has to do with a failure.
 *
 * <p>A deadlock that holds up a failed request is proof. A cause is a turn that has sent a chosen message, a sleep that
 * blocks a node of the proof, or anything done for a request that the finding names. All else is context.
 *
 * @param failingOperations the invocations of the operations in which the failure shows
 */
record ReplayRoles(
        Timeline timeline, ProofEvents proof, Slice slice, TurnEntries turnEntries, Set<Op> failingOperations) {

    Role roleOf(Entry.Replayed entry) {
        return switch (entry.activity) {
            case Entry.Runs(Turn turn) when hasSentChosenMessage(turn) -> Role.CAUSE;
            case Entry.Waits(WaitGraph.Chain chain) when chain.isCycle() && blocksFailedRequest(chain) -> Role.PROOF;
            case Entry.Waits(WaitGraph.Chain chain) when blocksNodeOfProof(entry.src, chain) -> Role.CAUSE;
            default -> isNamedByFinding(entry.owner) ? Role.CAUSE : Role.CONTEXT;
        };
    }

    private boolean hasSentChosenMessage(Turn turn) {
        return turn.sent().stream().flatMap(id -> timeline.message(id).stream()).anyMatch(slice.roles::containsKey);
    }

    /** Whether a wait is a sleep that blocks a whole node, and the proof is about that node. */
    private boolean blocksNodeOfProof(String node, WaitGraph.Chain chain) {
        return chain.first().waitsFor().target() instanceof Wait.BlockingSleep && slice.proofNodes.contains(node);
    }

    /** Whether the handler of a failed request is a part of this deadlock, or waits for one of its locks. */
    private boolean blocksFailedRequest(WaitGraph.Chain deadlock) {
        if (deadlock.links().stream().anyMatch(link -> hasFailed(timeline.ownerOf(link.task().origin())))) {
            return true;
        }
        return deadlock.hasOnlyLocks()
                && turnEntries.activeEntries.stream().anyMatch(entry -> isFailedRequestWaitingFor(deadlock, entry));
    }

    private boolean isFailedRequestWaitingFor(WaitGraph.Chain deadlock, Entry.Replayed entry) {
        return entry.activity instanceof Entry.Waits(WaitGraph.Chain chain)
                && hasFailed(entry.owner)
                && chain.links().contains(deadlock.first());
    }

    /** Whether the finding is about this request, and the request got an error or no reply. */
    private boolean hasFailed(Owner request) {
        if (!isNamedByFinding(request)) {
            return false;
        }
        Optional<MessageEntry> reply = timeline.message(request.request()).flatMap(Entry::reply);
        return reply.isEmpty() || reply.get().isError();
    }

    private boolean isNamedByFinding(Owner request) {
        return request.belongsToAnyOf(proof.invocations) || request.belongsToAnyOf(failingOperations);
    }
}
