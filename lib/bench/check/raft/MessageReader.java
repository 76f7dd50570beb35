package bench.check.raft;

import module java.base;
import bench.check.raft.RaftMessage.AppendEntries;
import bench.check.raft.RaftMessage.InstallSnapshot;
import bench.check.raft.RaftMessage.Reply;
import bench.check.raft.RaftMessage.RequestVote;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Parses the JSON messages of one run into {@link RaftMessage}s. Users choose their own names for message types, so a
 * request is recognized by its type or by its fields, and a reply by its fields.
 *
 * <p>A missing field counts as 0, because many encoders leave zeros out. But the field may also be there under another
 * name. So the reader notes which fields it has ever read, and which had a value that it could not read. A rule is
 * applied only if the fields that it depends on were readable.
 */
final class MessageReader {

    /** Larger numbers count as unreadable. This is under half of the range of a long, so sums cannot overflow. */
    private static final double MAX_NUMBER = 4e18;

    private static final int FIELD_COUNT = Field.values().length;

    private final Set<Field> everRead = EnumSet.noneOf(Field.class);
    private final Set<Field> everUnreadable = EnumSet.noneOf(Field.class);

    /** Caches {@link Field#named}, which is too slow to call for each field of each message. */
    private final Map<String, Optional<Field>> fieldsByName = new HashMap<>();

    /** Caches {@link Field#normalize} for the types of messages. */
    private final Map<String, String> normalizedTypes = new HashMap<>();

    Body read(JsonNode json) {
        return new Body(json);
    }

    /** Whether any message has had a readable value in this field. */
    boolean hasRead(Field field) {
        return everRead.contains(field);
    }

    /** Returns the fields in which some message has had an unreadable value, such as a string for a number. */
    Stream<Field> unreadableFields() {
        return everUnreadable.stream();
    }

    private static boolean isNumber(JsonNode value) {
        return value.canConvertToLong() && Math.abs(value.doubleValue()) < MAX_NUMBER;
    }

    /** The fields of one JSON object that Raft uses. A null value counts as missing. */
    final class Body {

        final JsonNode object;

        /** By the ordinal of the field; null if it is missing. */
        private final JsonNode[] values = new JsonNode[FIELD_COUNT];

        private Body(JsonNode object) {
            this.object = object;
            for (Map.Entry<String, JsonNode> property : object.properties()) {
                Optional<Field> field = fieldsByName.computeIfAbsent(property.getKey(), Field::named);
                if (field.isPresent() && !property.getValue().isNull() && !has(field.get())) {
                    values[field.get().ordinal()] = property.getValue();
                }
            }
        }

        /** Returns the value of a field, or a missing node. */
        JsonNode get(Field field) {
            return has(field) ? values[field.ordinal()] : MissingNode.getInstance();
        }

        String type() {
            return get(Field.TYPE).asString("");
        }

        /**
         * Parses this object, or returns empty if it is none of Raft's messages. This also tells the reader which
         * fields were readable.
         *
         * <p>The order of the three attempts matters for a node that uses one struct, with all fields, for all its
         * messages. Its {@code append_entries} has {@code success}, too, and its replies have {@code prev_log_index}.
         */
        Optional<RaftMessage> parse() {
            String type = normalizedTypes.computeIfAbsent(type(), Field::normalize);
            boolean isPreVote = type.contains("prevote") || get(Field.PRE_VOTE).booleanValue(false);
            return requestByType(type, isPreVote).or(() -> reply(type, isPreVote)).or(() -> requestByFields(isPreVote));
        }

        private Optional<RaftMessage> requestByType(String type, boolean isPreVote) {
            if (!hasNumericTerm()) {
                return Optional.empty();
            }
            return switch (type) {
                case "appendentries" -> Optional.of(appendEntries());
                case "requestvote" -> Optional.of(requestVote(isPreVote));
                case "installsnapshot" -> Optional.of(installSnapshot());
                default -> Optional.empty();
            };
        }

        private Optional<RaftMessage> reply(String type, boolean isPreVote) {
            if (isVote(type)) {
                boolean isGranted = readBoolean(Field.VOTE_GRANTED);
                return Optional.of(Reply.toVoteRequest(readTerm(), isGranted && !isPreVote));
            }
            if (has(Field.SUCCESS)) {
                return Optional.of(Reply.toLeader(readTerm(), readBoolean(Field.SUCCESS), readIndexes()));
            }
            return Optional.empty();
        }

        /** Returns the numbers in all fields with a name such as {@code index} or {@code matchIndex}. */
        private List<Long> readIndexes() {
            List<Long> indexes = new ArrayList<>();
            object.forEachEntry((name, value) -> {
                if (isNumber(value) && name.toLowerCase(Locale.ROOT).endsWith("index")) {
                    indexes.add(value.asLong());
                }
            });
            return indexes;
        }

        /** Whether this is the reply to a request for votes. If it has both kinds of flag, its type decides. */
        private boolean isVote(String type) {
            if (has(Field.VOTE_GRANTED) && has(Field.SUCCESS)) {
                return type.contains("vote");
            }
            return has(Field.VOTE_GRANTED);
        }

        private Optional<RaftMessage> requestByFields(boolean isPreVote) {
            if (!hasNumericTerm() || has(Field.IN_REPLY_TO)) {
                return Optional.empty();
            }
            if (has(Field.LAST_INCLUDED_INDEX)) {
                return Optional.of(installSnapshot());
            }
            if (has(Field.PREV_LOG_INDEX) && has(Field.LEADER_COMMIT)) {
                return Optional.of(appendEntries());
            }
            if (isPreVote || (has(Field.LAST_LOG_INDEX) && has(Field.LAST_LOG_TERM))) {
                return Optional.of(requestVote(isPreVote));
            }
            return Optional.empty();
        }

        private RequestVote requestVote(boolean isPreVote) {
            return new RequestVote(readTerm(), readPosition(Field.LAST_LOG_TERM, Field.LAST_LOG_INDEX), isPreVote);
        }

        private InstallSnapshot installSnapshot() {
            // A snapshot never ends at term 0 or index 0, so a missing field cannot be a zero that was left out.
            for (Field field : List.of(Field.LAST_INCLUDED_TERM, Field.LAST_INCLUDED_INDEX)) {
                if (!isNumber(get(field))) {
                    everUnreadable.add(field);
                }
            }
            return new InstallSnapshot(readTerm(), readPosition(Field.LAST_INCLUDED_TERM, Field.LAST_INCLUDED_INDEX));
        }

        private AppendEntries appendEntries() {
            Position previous = readPosition(Field.PREV_LOG_TERM, Field.PREV_LOG_INDEX);
            List<Position> entries = new ArrayList<>();
            for (JsonNode entry : read(Field.ENTRIES, JsonNode::isArray)) {
                long index = previous.index() + entries.size() + 1;
                entries.add(new Position(readEntryTerm(entry), index));
            }
            return new AppendEntries(readTerm(), previous, entries, readNumber(Field.LEADER_COMMIT));
        }

        /** Returns the term of a log entry, or 0 if it has no readable one. */
        private long readEntryTerm(JsonNode entry) {
            JsonNode term = new Body(entry).get(Field.TERM);
            if (isNumber(term)) {
                everRead.add(Field.ENTRY_TERM);
                return term.asLong();
            }
            boolean mayBeOmittedZero = entry.isObject() && term.isMissingNode();
            if (!mayBeOmittedZero) {
                everUnreadable.add(Field.ENTRY_TERM);
            }
            return 0;
        }

        private boolean has(Field field) {
            return values[field.ordinal()] != null;
        }

        private boolean hasNumericTerm() {
            return isNumber(get(Field.TERM));
        }

        private long readTerm() {
            return readNumber(Field.TERM);
        }

        private Position readPosition(Field term, Field index) {
            return new Position(readNumber(term), readNumber(index));
        }

        private long readNumber(Field field) {
            return read(field, MessageReader::isNumber).asLong(0);
        }

        private boolean readBoolean(Field field) {
            return read(field, JsonNode::isBoolean).booleanValue(false);
        }

        /** Returns a field's value if it has the right type, or else a missing node, and notes which was the case. */
        private JsonNode read(Field field, Predicate<JsonNode> hasRightType) {
            JsonNode value = get(field);
            if (hasRightType.test(value)) {
                everRead.add(field);
                return value;
            }
            if (has(field)) {
                everUnreadable.add(field);
            }
            return MissingNode.getInstance();
        }
    }
}
