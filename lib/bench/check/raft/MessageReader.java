package bench.check.raft;

import module java.base;
import bench.check.raft.RaftMessage.AppendEntries;
import bench.check.raft.RaftMessage.InstallSnapshot;
import bench.check.raft.RaftMessage.Reply;
import bench.check.raft.RaftMessage.RequestVote;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Recognizes Raft's messages in one run: requests by their type or their fields, and replies by their fields.
 *
 * <p>A missing field counts as 0, because many encoders leave zeros out. But it may also be there under another name.
 * So the reader notes which fields it has ever seen, and which had a value that it could not read.
 */
final class MessageReader {

    /** Leaves room to add to an index. */
    private static final double MAX_NUMBER = 4e18;

    private final Set<Field> seen = EnumSet.noneOf(Field.class);
    private final Set<Field> unreadable = EnumSet.noneOf(Field.class);
    private final Map<String, Optional<Field>> fieldsByName = new HashMap<>();

    /** A JSON object, as far as it has Raft's fields. A null counts as missing. */
    final class Body {

        private final Map<Field, JsonNode> values = new EnumMap<>(Field.class);

        private Body(JsonNode object) {
            object.forEachEntry((name, value) ->
                    fieldsByName
                            .computeIfAbsent(name, Field::named)
                            .filter(_ -> !value.isNull())
                            .ifPresent(field -> values.putIfAbsent(field, value)));
        }

        JsonNode get(Field field) {
            return values.getOrDefault(field, MissingNode.getInstance());
        }

        /** Empty if it is none of Raft's messages. The order matters if every message has the fields of all. */
        Optional<RaftMessage> message() {
            String type = Field.letters(get(Field.TYPE).asString(""));
            boolean isPreVote = type.contains("prevote") || get(Field.PRE_VOTE).booleanValue(false);
            boolean mayAsk = isNumber(get(Field.TERM));
            if (mayAsk && type.equals("appendentries")) {
                return Optional.of(appendEntries());
            } else if (mayAsk && type.equals("requestvote")) {
                return Optional.of(requestVote(isPreVote));
            } else if (mayAsk && type.equals("installsnapshot")) {
                return Optional.of(installSnapshot());
            } else if (has(Field.VOTE_GRANTED) && (type.contains("vote") || !has(Field.SUCCESS))) {
                return Optional.of(new Reply(term(), true, flag(Field.VOTE_GRANTED) && !isPreVote));
            } else if (has(Field.SUCCESS)) {
                return Optional.of(new Reply(term(), false, flag(Field.SUCCESS)));
            } else if (!mayAsk || has(Field.IN_REPLY_TO)) {
                return Optional.empty();
            } else if (has(Field.LAST_INCLUDED_INDEX)) {
                return Optional.of(installSnapshot());
            } else if (has(Field.PREV_LOG_INDEX) && has(Field.LEADER_COMMIT)) {
                return Optional.of(appendEntries());
            }
            return isPreVote || (has(Field.LAST_LOG_INDEX) && has(Field.LAST_LOG_TERM))
                    ? Optional.of(requestVote(isPreVote))
                    : Optional.empty();
        }

        private RequestVote requestVote(boolean isPreVote) {
            return new RequestVote(term(), position(Field.LAST_LOG_TERM, Field.LAST_LOG_INDEX), isPreVote);
        }

        private InstallSnapshot installSnapshot() {
            Stream.of(Field.LAST_INCLUDED_TERM, Field.LAST_INCLUDED_INDEX)
                    .filter(field -> !isNumber(get(field)))
                    .forEach(field -> note(field, false)); // a snapshot has no zeros to leave out
            return new InstallSnapshot(term(), position(Field.LAST_INCLUDED_TERM, Field.LAST_INCLUDED_INDEX));
        }

        private AppendEntries appendEntries() {
            Position previous = position(Field.PREV_LOG_TERM, Field.PREV_LOG_INDEX);
            List<Position> positions = new ArrayList<>();
            for (JsonNode entry : read(Field.ENTRIES, JsonNode::isArray)) {
                JsonNode term = new Body(entry).get(Field.TERM);
                if (isNumber(term)) {
                    note(Field.ENTRY_TERM, true);
                } else if (!entry.isObject() || !term.isMissingNode()) {
                    note(Field.ENTRY_TERM, false);
                }
                long index = previous.index() + positions.size() + 1;
                positions.add(new Position(isNumber(term) ? term.asLong() : 0, index));
            }
            return new AppendEntries(term(), previous, positions, number(Field.LEADER_COMMIT));
        }

        private boolean has(Field field) {
            return values.containsKey(field);
        }

        private long term() {
            return number(Field.TERM);
        }

        private Position position(Field term, Field index) {
            return new Position(number(term), number(index));
        }

        private long number(Field field) {
            return read(field, MessageReader::isNumber).asLong(0);
        }

        private boolean flag(Field field) {
            return read(field, JsonNode::isBoolean).booleanValue(false);
        }

        private JsonNode read(Field field, Predicate<JsonNode> isReadable) {
            boolean fits = isReadable.test(get(field));
            if (has(field)) {
                note(field, fits);
            }
            return fits ? get(field) : MissingNode.getInstance();
        }
    }

    Body read(JsonNode body) {
        return new Body(body);
    }

    boolean hasRead(Field field) {
        return seen.contains(field);
    }

    Stream<Field> unreadable() {
        return unreadable.stream();
    }

    private void note(Field field, boolean isReadable) {
        (isReadable ? seen : unreadable).add(field);
    }

    private static boolean isNumber(JsonNode value) {
        return value.canConvertToLong() && Math.abs(value.doubleValue()) < MAX_NUMBER;
    }
}
