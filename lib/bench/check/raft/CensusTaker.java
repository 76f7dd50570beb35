package bench.check.raft;

import module java.base;
import bench.check.raft.RaftMessage.Request;
import bench.history.Event.Send;
import tools.jackson.databind.JsonNode;

/**
 * Decides which kind of Raft message a node has sent, and enters the message's fields into a {@link FieldCensus} under
 * that kind. The kind of an unrecognized message is guessed, so that the census can say which fields it lacks.
 */
final class CensusTaker {

    private final FieldCensus census;

    /** For each type of message that the reader did not recognize, what the first such message seemed to be. */
    private final Map<String, Optional<MessageKind>> guessedKindByType = new HashMap<>();

    CensusTaker(FieldCensus census) {
        this.census = census;
    }

    /**
     * Adds a message to the census, unless it seems to be none of Raft's.
     *
     * @param message the result of parsing the body; empty if it was not recognized
     */
    void add(Server sender, Send send, JsonNode json, MessageReader.Body body, Optional<RaftMessage> message) {
        Optional<MessageKind> kind =
                message.isPresent() ? MessageKind.of(message.get()) : guessKind(sender, send, body);
        if (kind.isPresent()) {
            addToCensus(kind.get(), json, body);
        }
    }

    /** Guesses the kind of an unrecognized message. The first guess for a type holds for all later messages. */
    private Optional<MessageKind> guessKind(Server sender, Send send, MessageReader.Body body) {
        String type = body.get(Field.TYPE).asString("");
        if (!guessedKindByType.containsKey(type)) {
            Optional<Request> answered = sender.inbox.find(send.dest(), body.get(Field.IN_REPLY_TO));
            guessedKindByType.put(type, MessageKind.guess(type, answered));
        }
        return guessedKindByType.get(type);
    }

    private void addToCensus(MessageKind kind, JsonNode json, MessageReader.Body body) {
        census.add(kind, body.get(Field.TYPE).asString(""), json);
        JsonNode entries = body.get(Field.ENTRIES);
        if (kind == MessageKind.APPEND_ENTRIES && entries.isArray() && !entries.isEmpty()) {
            JsonNode lastEntry = entries.get(entries.size() - 1);
            census.add(MessageKind.ENTRY, "an entry", lastEntry);
        }
    }
}
