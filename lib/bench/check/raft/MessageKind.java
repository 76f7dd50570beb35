package bench.check.raft;

import module java.base;
import bench.check.raft.RaftMessage.AppendEntries;
import bench.check.raft.RaftMessage.InstallSnapshot;
import bench.check.raft.RaftMessage.Reply;
import bench.check.raft.RaftMessage.Request;
import bench.check.raft.RaftMessage.RequestVote;

/** The kinds of JSON objects in Raft's messages for which {@link FieldCensus} looks for missing fields. */
enum MessageKind {
    REQUEST_VOTE(Field.TERM, Field.LAST_LOG_INDEX, Field.LAST_LOG_TERM),

    /** The reply to a {@code request_vote}. */
    VOTE(Field.VOTE_GRANTED),

    APPEND_ENTRIES(Field.TERM, Field.PREV_LOG_INDEX, Field.PREV_LOG_TERM, Field.ENTRIES, Field.LEADER_COMMIT),

    /** The reply to an {@code append_entries}. */
    ACKNOWLEDGEMENT(Field.SUCCESS),

    /** One log entry within an {@code append_entries}. */
    ENTRY(Field.TERM);

    /** The fields that the check needs in objects of this kind. */
    final List<Field> requiredFields;

    MessageKind(Field... expected) {
        this.requiredFields = List.of(expected);
    }

    /**
     * Returns the kind of a recognized message. Two messages need no census and have no kind: a pre-vote, to which no
     * rule applies, and a snapshot, whose fields are never zero, so that a missing one is noticed at once.
     */
    static Optional<MessageKind> of(RaftMessage message) {
        return switch (message) {
            case RequestVote request -> request.isPreVote() ? Optional.empty() : Optional.of(REQUEST_VOTE);
            case AppendEntries _ -> Optional.of(APPEND_ENTRIES);
            case InstallSnapshot _ -> Optional.empty();
            case Reply reply -> Optional.of(reply.isVote() ? VOTE : ACKNOWLEDGEMENT);
        };
    }

    /**
     * Guesses the kind of a message whose fields were not recognized. Returns empty if the message does not seem to
     * belong to Raft.
     *
     * @param type     the message's field {@code type}
     * @param answered the request that the message's {@code in_reply_to} names, if any
     */
    static Optional<MessageKind> guess(String type, Optional<Request> answered) {
        String name = Field.normalize(type);
        return switch (name) {
            case "error" -> Optional.empty();
            case "requestvote" -> Optional.of(REQUEST_VOTE);
            case "appendentries" -> Optional.of(APPEND_ENTRIES);
            default -> guessReply(name, answered.flatMap(MessageKind::of));
        };
    }

    /** Recognizes a reply by a type such as {@code request_vote_res}, or by the kind of request that it answers. */
    private static Optional<MessageKind> guessReply(String name, Optional<MessageKind> requestKind) {
        if (name.startsWith("requestvote") || requestKind.equals(Optional.of(REQUEST_VOTE))) {
            return Optional.of(VOTE);
        }
        if (name.startsWith("appendentries") || requestKind.isPresent()) {
            return Optional.of(ACKNOWLEDGEMENT);
        }
        return Optional.empty();
    }
}
