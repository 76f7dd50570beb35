package bench.report.explain.mistake;

import module java.base;
import bench.history.Event;
import bench.history.Journal;
import bench.history.Op;
import bench.net.Message;
import bench.report.explain.Run;
import bench.report.index.LinkedMessage;

/** What a node has sent to its peers for one client's request, and what became of that until the request failed. */
final class PeerCalls implements Journal {

    private final Run run;
    private final Op invocation;

    /** The client's request. Null until the journal has shown it. */
    private LinkedMessage request;

    /** When the node replied, or else when the client gave up. */
    private long failureNanos;

    /** Whether the node was stopped or deaf, or has sent a reply that its client could not match. */
    private boolean hasOtherCause;

    /** By peer, the last message that the node has sent it for the request. */
    private final Map<String, Event.Send> lastCalls = new LinkedHashMap<>();

    /** The ids of all messages that the node has sent its peers for the request. */
    private final Set<Long> callIds = new HashSet<>();

    /** The ids of the messages whose answers have arrived, and were no errors. */
    private final Set<Long> confirmedIds = new HashSet<>();

    private final Set<Long> lostIds = new HashSet<>();

    /** The types of message that any node has answered. */
    private final Set<String> answeredTypes = new HashSet<>();

    private PeerCalls(Run run, Op end) {
        this.run = run;
        this.invocation = run.history.invocationOf(end);
        this.failureNanos = end.time();
    }

    /** Reads the calls for a failed operation. Returns empty if the journal shows another reason for its failure. */
    static Optional<PeerCalls> during(Op end, Run run) {
        PeerCalls calls = run.replay(new PeerCalls(run, end));
        return calls.request == null || calls.hasOtherCause ? Optional.empty() : Optional.of(calls);
    }

    @Override
    public void record(long nanos, Event event) {
        if (nanos > failureNanos) {
            return;
        }
        switch (event) {
            case Event.Send send -> noteSend(send);
            case Event.Recv recv when nanos < failureNanos -> noteArrival(run.index.message(recv.id()));
            case Event.Lost lost -> lostIds.add(lost.id());
            case Event.NodeChange change when isReceiverOfRequest(change.node()) -> hasOtherCause = true;
            default -> {}
        }
    }

    private void noteSend(Event.Send send) {
        LinkedMessage message = run.index.message(send.id());
        answeredBy(message).ifPresent(call -> answeredTypes.add(call.type()));

        boolean servesOperation = message.operation().equals(Optional.of(invocation));
        if (servesOperation && message.isClientRequest()) {
            request = message;
        } else if (isReceiverOfRequest(send.src())) {
            noteOutputOfNode(send, message, servesOperation);
        }
    }

    private boolean isReceiverOfRequest(String node) {
        return request != null && node.equals(request.dest());
    }

    private void noteOutputOfNode(Event.Send send, LinkedMessage message, boolean servesOperation) {
        if (send.dest().equals(request.src())) {
            boolean answersRequest = message.request().equals(Optional.of(request));
            if (answersRequest) {
                failureNanos = message.nanos();
            } else {
                hasOtherCause = true;
            }
            return;
        }
        boolean isCall = isPeer(send.dest()) && !message.header().isReply();
        if (isCall && (servesOperation || isRetry(send) || followsReplyToCall(message))) {
            lastCalls.put(send.dest(), send);
            callIds.add(send.id());
        }
    }

    /** Whether the reply to one of the request's calls has caused a message. That call may have been a retry. */
    private boolean followsReplyToCall(LinkedMessage message) {
        Optional<LinkedMessage> answered = message.cause().flatMap(LinkedMessage::request);
        return answered.isPresent() && callIds.contains(answered.get().id());
    }

    /** Whether a message repeats the last call to its peer. The journal may not say which request a retry serves. */
    private boolean isRetry(Event.Send send) {
        Event.Send last = lastCalls.get(send.dest());
        return last != null && Message.withoutIds(last.body()).equals(Message.withoutIds(send.body()));
    }

    private void noteArrival(LinkedMessage message) {
        if (!message.header().isError()) {
            answeredBy(message).ifPresent(call -> confirmedIds.add(call.id()));
        }
    }

    /** Returns the call that a message answers. One without a {@code msg_id} is answered by whatever comes back. */
    private Optional<LinkedMessage> answeredBy(LinkedMessage message) {
        if (message.request().isPresent()) {
            return message.request();
        }
        return message.cause().filter(call -> !wantsReply(call) && call.src().equals(message.dest()));
    }

    LinkedMessage request() {
        return request;
    }

    long failureNanos() {
        return failureNanos;
    }

    /** Whether this is the name of another node, and not that of a service or a client. */
    boolean isPeer(String name) {
        return !name.equals(request.dest()) && run.nodes().contains(name);
    }

    /**
     * Returns an unconfirmed call that asked for a reply, or could expect one. That is enough evidence if the replay
     * shows that the handler was waiting.
     */
    Optional<LinkedMessage> possiblyAwaitedCall() {
        return unconfirmedCalls().filter(call -> wantsReply(call) || isAnswerExpected(call)).findFirst();
    }

    /**
     * Returns an unconfirmed call that asked for a reply, and could also expect one. If a call has arrived, and nobody
     * ever answers its type, then its {@code msg_id} proves nothing: the node may just lack the code for replies.
     */
    Optional<LinkedMessage> clearlyAwaitedCall() {
        return unconfirmedCalls().filter(call -> wantsReply(call) && isAnswerExpected(call)).findFirst();
    }

    private boolean isAnswerExpected(LinkedMessage call) {
        return lostIds.contains(call.id()) || answeredTypes.contains(call.type());
    }

    /** Returns the last call to each peer, if it has no answer, or only an error. */
    private Stream<LinkedMessage> unconfirmedCalls() {
        return lastCalls.values().stream()
                .map(send -> run.index.message(send.id()))
                .filter(call -> !confirmedIds.contains(call.id()));
    }

    private static boolean wantsReply(LinkedMessage message) {
        return !message.header().msgId().isEmpty();
    }
}
