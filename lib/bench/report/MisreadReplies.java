package bench.report;

import module java.base;
import bench.history.Event;
import bench.history.Op;
import bench.report.explain.Run;
import bench.report.graph.LinkedMessage;

/**
 * Decides whether a failure can follow from replies that a script has read as the wrong record type.
 *
 * <p>Such a misuse of the helper is often harmless, because an acknowledgement means the same however it is read. It
 * matters if the reply carried a value that was then lost, or if the type of the reply was itself the answer. For
 * example, a script that reads {@code Rejected} as {@code GossipOk} never sends its gossip again.
 *
 * @param recordName the name of the record that was sent, and then read as another
 */
record MisreadReplies(Run run, String recordName) {

    /**
     * Whether the misread replies held information that would have prevented the failure.
     *
     * @param carriers the ids of the messages that should have prevented the failure; empty if they are not known
     */
    boolean wereNeeded(List<Long> carriers) {
        if (carriers.isEmpty()) {
            // The record's name alone is too little evidence if a fault can be the cause.
            return isOneOfSeveralAnswers() || (mayBeRefusal() && isRunWithoutFaults());
        }
        if (carriers.stream().map(run.graph::get).anyMatch(this::isMisread)) {
            return true;
        }
        boolean isTypeMeaningful = mayBeRefusal() || isOneOfSeveralAnswers();
        return isTypeMeaningful && carriers.stream().anyMatch(this::hasMisreadReply);
    }

    /** Whether the record's name suggests something other than an acknowledgement. */
    private boolean mayBeRefusal() {
        return !recordName.endsWith("Ok");
    }

    private boolean isRunWithoutFaults() {
        return run.history.ops().stream().allMatch(Op::isClient);
    }

    /**
     * Whether the nodes answer some type of request sometimes with the misread reply, and sometimes with another reply.
     * The type of the reply then carries information. Error replies do not count.
     */
    private boolean isOneOfSeveralAnswers() {
        Set<String> typesWithMisreadReply = new HashSet<>();
        Set<String> typesWithOtherReply = new HashSet<>();
        List<String> nodes = run.nodes();
        run.replay((_, event) -> {
            if (event instanceof Event.Send send && nodes.contains(send.src()) && nodes.contains(send.dest())) {
                Optional<LinkedMessage> reply = run.graph.replyTo(send.id());
                if (reply.isPresent() && !reply.get().header().isError()) {
                    Set<String> requestTypes = isMisread(reply.get()) ? typesWithMisreadReply : typesWithOtherReply;
                    requestTypes.add(run.graph.get(send.id()).type());
                }
            }
        });
        return !Collections.disjoint(typesWithMisreadReply, typesWithOtherReply);
    }

    private boolean hasMisreadReply(long requestId) {
        return run.graph.replyTo(requestId).filter(this::isMisread).isPresent();
    }

    /** Whether a message is a reply of the misread type. The record {@code GossipOk} has the type {@code gossip_ok}. */
    private boolean isMisread(LinkedMessage message) {
        return message.request().isPresent() && message.type().replace("_", "").equalsIgnoreCase(recordName);
    }
}
