package bench.report.explain.mistake;

import module java.base;
import bench.engine.replay.Turn;
import bench.history.Cause;
import bench.node.stack.Wait;
import bench.report.index.LinkedMessage;

/**
 * Finds the peer for which the handler of a script was waiting when its request failed.
 *
 * <p>The journal cannot tell that, because it counts a task of {@code node.after(0, …)} as a part of the handler that
 * started it. The turns of a replay keep the two apart.
 *
 * @param handlerTask the number of the handler's task
 * @param lastTurns   by the number of each task that works for the request, its last turn before the failure
 */
record HandlerWaits(PeerCalls calls, long handlerTask, Map<Long, Turn> lastTurns) {

    /** Returns empty if the replay has not recorded the handler's task. */
    static Optional<HandlerWaits> find(PeerCalls calls, List<Turn> turns) {
        Cause arrival = new Cause.Arrival(calls.request().id());
        SequencedMap<Long, Turn> lastTurns = new LinkedHashMap<>();
        for (Turn turn : turns) {
            if (turn.task().origin().equals(arrival) && turn.nanos() < calls.failureNanos()) {
                lastTurns.put(turn.task().number(), turn);
            }
        }
        if (lastTurns.isEmpty()) {
            return Optional.empty();
        }
        long handlerTask = lastTurns.firstEntry().getKey(); // the handler runs before any task that it starts
        return Optional.of(new HandlerWaits(calls, handlerTask, lastTurns));
    }

    /** Returns the peer, or empty if the handler had ended, or waited for something else. */
    Optional<String> awaitedPeer() {
        return peerAwaitedAfter(lastTurns.get(handlerTask));
    }

    private Optional<String> peerAwaitedAfter(Turn turn) {
        if (turn.waitsFor().isEmpty()) {
            return Optional.empty();
        }
        Wait wait = turn.waitsFor().get();
        return switch (wait.target()) {
            case Wait.Reply(String from) -> Optional.of(from).filter(calls::isPeer);
            case Wait.Children _ -> peerAwaitedByChildOf(turn);
            case Wait.Other _ when wait.call().equals("node.gather") -> peerAwaitedByChildOf(turn);
            case Wait.Other _, Wait.BlockingSleep _ -> peerPolledIn(turn, wait);
            case Wait.Lock _, Wait.Stalled _ -> Optional.empty();
        };
    }

    private Optional<String> peerAwaitedByChildOf(Turn parent) {
        return lastTurns.values().stream()
                .filter(turn -> turn.task().parent() == parent.task().number())
                .flatMap(child -> peerAwaitedAfter(child).stream())
                .findFirst();
    }

    private Optional<String> peerPolledIn(Turn turn, Wait wait) {
        if (!isPolling(turn, wait)) {
            return Optional.empty();
        }
        return calls.possiblyAwaitedCall().map(LinkedMessage::dest);
    }

    /**
     * Whether a task waits for a condition, or sleeps between two checks or two calls to a peer. A single long sleep
     * waits for nobody, and a sleep after a call to a service waits for that service.
     */
    private boolean isPolling(Turn turn, Wait wait) {
        if (wait.call().equals("node.waitUntil")) {
            return true;
        }
        if (turn.trigger().endedWait().isEmpty()) {
            return false;
        }
        return switch (turn.trigger().endedWait().get().target()) {
            case Wait.Reply(String from) -> calls.isPeer(from);
            case Wait.Children _, Wait.Other _, Wait.BlockingSleep _ -> true;
            case Wait.Lock _, Wait.Stalled _ -> false;
        };
    }
}
