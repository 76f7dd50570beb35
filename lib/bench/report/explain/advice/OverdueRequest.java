package bench.report.explain.advice;

import module java.base;

import bench.engine.replay.Turn;
import bench.finding.Frame;
import bench.history.Cause;
import bench.history.Op;
import bench.node.stack.Wait;
import bench.report.explain.Run;
import bench.report.index.LinkedMessage;
import bench.report.index.Moment;
import bench.report.index.RunIndex;

/**
 * A client's request that has timed out. It tells for which peer the request's handler was waiting then.
 *
 * @param failureNanos when the node gave up and replied, or else when the client gave up
 */
record OverdueRequest(RunIndex index, LinkedMessage request, long failureNanos) {

    /** Returns the request of a failed operation. Empty if the journal shows another reason than waiting. */
    static Optional<OverdueRequest> of(Op failed, Run run) {
        Optional<Op> invocation = Optional.of(run.history.invocationOf(failed));
        Optional<LinkedMessage> found =
                run.index.messages().stream()
                        .filter(message -> message.isClientRequest() && message.operation().equals(invocation))
                        .findFirst();
        if (found.isEmpty()) {
            return Optional.empty();
        }
        LinkedMessage request = found.get();
        Optional<LinkedMessage> reply = request.reply().filter(sent -> sent.nanos() <= failed.time());
        OverdueRequest overdue =
                new OverdueRequest(run.index, request, reply.map(LinkedMessage::nanos).orElse(failed.time()));

        // A node may give up with any error, once a timer fires.
        boolean isEndedByTimer = reply.isPresent() && reply.get().attribution().cause() == Cause.TIMER;
        boolean isOverdue = Run.wasGivenUp(failed) || isEndedByTimer;
        return isOverdue && !overdue.hasOtherCause() ? Optional.of(overdue) : Optional.empty();
    }

    /** Whether the node was stopped or went deaf meanwhile, or has sent a reply that its client could not match. */
    private boolean hasOtherCause() {
        boolean wasStopped =
                index.nodeChanges().stream()
                        .anyMatch(change -> change.event().node().equals(node()) && isMeanwhile(change.moment()));
        return wasStopped
                || sentMeanwhile().anyMatch(sent -> sent.dest().equals(request.src()) && sent.request().isEmpty());
    }

    /**
     * Returns the peer for which the handler of a script was waiting. The journal cannot tell that, because it counts a
     * task of {@code node.after(0, …)} as a part of the handler that started it. The turns of a replay keep them apart.
     */
    Optional<String> awaitedPeer(List<Turn> turns) {
        List<Turn> lastTurns = lastTurnsOfTasks(turns);
        return lastTurns.stream().findFirst().flatMap(handler -> peerAwaitedAfter(handler, lastTurns));
    }

    /** Returns the line at which the handler was waiting, or else the last line that it is known to have run. */
    Optional<Frame> lastLine(List<Turn> turns) {
        return lastTurnsOfTasks(turns).stream()
                .limit(1)
                .flatMap(handler ->
                        Stream.concat(
                                handler.waitsFor().stream().flatMap(wait -> wait.stack().stream()),
                                handler.lines().reversed().stream()))
                .findFirst();
    }

    /** Returns the last turn before the failure of the request's handler, and then of each task that it has started. */
    private List<Turn> lastTurnsOfTasks(List<Turn> turns) {
        Cause arrival = new Cause.Arrival(request.id());
        SequencedMap<Long, Turn> lastTurnsByTask = new LinkedHashMap<>();
        for (Turn turn : turns) {
            if (turn.task().origin().equals(arrival) && turn.nanos() < failureNanos) {
                lastTurnsByTask.put(turn.task().number(), turn);
            }
        }
        return List.copyOf(lastTurnsByTask.values());
    }

    private Optional<String> peerAwaitedAfter(Turn turn, Collection<Turn> lastTurns) {
        if (turn.waitsFor().isEmpty()) {
            return Optional.empty();
        }
        Wait wait = turn.waitsFor().get();
        if (wait.target() instanceof Wait.Reply(String from)) {
            return Optional.of(from).filter(this::isPeer);
        }
        if (wait.target() instanceof Wait.Children || wait.call().equals("node.gather")) {
            return lastTurns.stream()
                    .filter(child -> child.task().parent() == turn.task().number())
                    .flatMap(child -> peerAwaitedAfter(child, lastTurns).stream())
                    .findFirst();
        }
        return isPolling(turn, wait) ? unconfirmedCalls().map(LinkedMessage::dest).findFirst() : Optional.empty();
    }

    /**
     * Whether a task waits for a condition, or sleeps between two checks or two calls to a peer. A single long sleep
     * waits for nobody, and a sleep after a call to a service waits for that service.
     */
    private boolean isPolling(Turn turn, Wait wait) {
        if (wait.target() instanceof Wait.Lock || wait.isStall()) {
            return false;
        }
        if (wait.call().equals("node.waitUntil")) {
            return true;
        }
        return switch (turn.trigger().endedWait().map(Wait::target).orElse(null)) {
            case Wait.Reply(String from) -> isPeer(from);
            case Wait.Children _, Wait.Other _, Wait.BlockingSleep _ -> true;
            case null, default -> false;
        };
    }

    /** Returns a peer that owed the node a reply, for a program whose replay does not show what a handler waits for. */
    Optional<String> unconfirmedPeer() {
        return unconfirmedCalls().filter(OverdueRequest::wantsReply).map(LinkedMessage::dest).findFirst();
    }

    /**
     * Returns the last call to each peer, if its answer has not arrived in time. The journal may not say which request
     * a retry serves, so all messages count that have the type of one that is known to serve this request. If a call
     * has arrived, and nobody ever answers its type, then the node cannot have expected an answer.
     */
    private Stream<LinkedMessage> unconfirmedCalls() {
        List<LinkedMessage> calls =
                sentMeanwhile().filter(sent -> isPeer(sent.dest()) && !sent.header().isReply()).toList();
        Set<String> ownTypes = new HashSet<>();
        Map<String, LinkedMessage> lastCallsByPeer = new LinkedHashMap<>();
        for (LinkedMessage call : calls) {
            if (call.origin().equals(Optional.of(request))) {
                ownTypes.add(call.type());
            }
            if (ownTypes.contains(call.type())) {
                lastCallsByPeer.put(call.dest(), call);
            }
        }

        Set<String> answeredTypes = new HashSet<>();
        for (LinkedMessage answer : index.messages()) {
            answeredBy(answer)
                    .ifPresent(call -> {
                        answeredTypes.add(call.type());
                        boolean isInTime =
                                answer.arrival().filter(arrival -> arrival.nanos() < failureNanos).isPresent();
                        if (isInTime && !answer.header().isError()) {
                            lastCallsByPeer.remove(call.dest(), call);
                        }
                    });
        }
        return lastCallsByPeer.values().stream()
                .filter(call -> call.loss().isPresent() || answeredTypes.contains(call.type()));
    }

    /** Returns the call that a message answers. One without a {@code msg_id} is answered by whatever comes back. */
    private static Optional<LinkedMessage> answeredBy(LinkedMessage message) {
        return message.request()
                .or(() -> message.cause().filter(call -> !wantsReply(call) && call.src().equals(message.dest())));
    }

    private static boolean wantsReply(LinkedMessage message) {
        return !message.header().msgId().isEmpty();
    }

    private Stream<LinkedMessage> sentMeanwhile() {
        return index.messages().stream().filter(sent -> sent.src().equals(node()) && isMeanwhile(sent.sent()));
    }

    private boolean isMeanwhile(Moment moment) {
        return request.sent().isBefore(moment) && moment.nanos() < failureNanos;
    }

    private boolean isPeer(String name) {
        return !name.equals(node()) && index.nodes().contains(name);
    }

    private String node() {
        return request.dest();
    }
}
