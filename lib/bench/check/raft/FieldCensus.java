package bench.check.raft;

import module java.base;
import bench.base.text.Nouns;
import bench.check.raft.RaftMessage.Request;
import bench.history.Event.Send;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeType;

/**
 * Finds the fields of Raft's messages that the check cannot read, because a node gives them other names or JSON types.
 * The user then gets a warning such as "request_vote has term and last_idx, but needs last_log_index".
 *
 * <p>A correct node may never send a field, because many encoders leave out zeros. So a missing field counts as
 * <i>unread</i> only with further evidence in the messages of its kind:
 *
 * <ul>
 * <li>They have a field of that name, but of another JSON type.
 * <li>Or they have as many unknown fields of the right JSON type as they lack, which suggests other names.
 * <li>Or the field is a number, and they do write zeros in other fields.
 * </ul>
 */
final class FieldCensus {

    /**
     * A sample stops growing at this many names. An object with more names probably uses them as data, such as keys.
     */
    private static final int MAX_SAMPLED_FIELDS = 100;

    /** A warning lists at most this many names, to stay readable. */
    private static final int MAX_LISTED_FIELDS = 8;

    /** Matches the normalized names of fields that cannot be Raft's: ids such as leader_id, and a client's fields. */
    private static final Pattern UNRELATED = Pattern.compile(".*id|key|value|from|to|code");

    /** The fields that Maelstrom's protocol gives to every message. */
    private static final Set<Field> PROTOCOL_FIELDS = EnumSet.of(Field.TYPE, Field.MSG_ID, Field.IN_REPLY_TO);

    private final Map<MessageKind, Sample> samples = new EnumMap<>(MessageKind.class);

    /** For each type of message that the reader did not recognize, what the first such message seemed to be. */
    private final Map<String, Optional<MessageKind>> guessedKindByType = new HashMap<>();

    /**
     * Notes the fields of a message, unless it seems to be none of Raft's. The kind of an unrecognized message is
     * guessed, so that a warning can say which fields it lacks.
     *
     * @param message the result of parsing the body; empty if it was not recognized
     */
    void add(Server sender, Send send, MessageReader.Body body, Optional<RaftMessage> message) {
        Optional<MessageKind> kind =
                message.isPresent() ? MessageKind.of(message.get()) : guessKind(sender, send, body);
        if (kind.isEmpty()) {
            return;
        }
        samples.computeIfAbsent(kind.get(), _ -> new Sample(body.type())).add(body.object);
        JsonNode entries = body.get(Field.ENTRIES);
        if (kind.get() == MessageKind.APPEND_ENTRIES && entries.isArray() && !entries.isEmpty()) {
            JsonNode lastEntry = entries.get(entries.size() - 1);
            samples.computeIfAbsent(MessageKind.ENTRY, _ -> new Sample("an entry")).add(lastEntry);
        }
    }

    /** Guesses the kind of an unrecognized message. The first guess for a type holds for all later messages. */
    private Optional<MessageKind> guessKind(Server sender, Send send, MessageReader.Body body) {
        String type = body.type();
        if (!guessedKindByType.containsKey(type)) {
            Optional<Request> answered = sender.inbox.find(send.dest(), body.get(Field.IN_REPLY_TO));
            guessedKindByType.put(type, MessageKind.guess(type, answered));
        }
        return guessedKindByType.get(type);
    }

    /** Returns a clause for each kind of message with unread fields, which names the fields it has and needs. */
    List<String> describeUnread() {
        List<String> clauses = new ArrayList<>();
        samples.forEach((kind, sample) -> {
            List<Field> unread = unreadFields(kind);
            if (!unread.isEmpty()) {
                clauses.add(sample.describe(unread));
            }
        });
        return clauses;
    }

    boolean isUnread(MessageKind kind, Field field) {
        return samples.containsKey(kind) && unreadFields(kind).contains(field);
    }

    private List<Field> unreadFields(MessageKind kind) {
        Sample sample = samples.get(kind);
        // Only a dummy entry has term 0, so entries that never have a term need no further evidence.
        if (kind == MessageKind.ENTRY && !sample.hasReadable(Field.TERM)) {
            return kind.requiredFields;
        }
        return sample.unreadAmong(kind.requiredFields);
    }

    private static boolean isProtocolField(String name) {
        return Field.named(name).filter(PROTOCOL_FIELDS::contains).isPresent();
    }

    private static JsonNodeType typeOf(Field field) {
        return switch (field) {
            case VOTE_GRANTED, SUCCESS -> JsonNodeType.BOOLEAN;
            case ENTRIES -> JsonNodeType.ARRAY;
            default -> JsonNodeType.NUMBER;
        };
    }

    /** The fields that have occurred in any message of one kind. */
    private static final class Sample {

        /** What a warning calls objects of this kind, such as the type of the message. */
        private final String subject;

        /** By field name, the first value that was not null. */
        private final SequencedMap<String, JsonNode> firstValues = new LinkedHashMap<>();

        Sample(String subject) {
            this.subject = subject;
        }

        void add(JsonNode object) {
            object.forEachEntry((name, value) -> {
                if (!value.isNull() && firstValues.size() < MAX_SAMPLED_FIELDS) {
                    firstValues.putIfAbsent(name, value);
                }
            });
        }

        List<Field> unreadAmong(List<Field> expected) {
            List<Field> missing = expected.stream().filter(field -> !hasReadable(field)).toList();
            return missing.stream().filter(field -> isUnread(field, missing)).toList();
        }

        /** Whether there is evidence that a missing field is more than a zero which was left out. */
        private boolean isUnread(Field field, List<Field> allMissing) {
            if (hasName(field)) {
                return true; // the field is there, but has another JSON type
            }
            JsonNodeType type = typeOf(field);
            long missingOfType = allMissing.stream().filter(other -> typeOf(other) == type).count();
            if (countUnknownFields(type) >= missingOfType) {
                return true; // the field seems to have another name
            }
            // An encoder that writes zeros elsewhere would not have left out this one.
            return type == JsonNodeType.NUMBER && writesZeros();
        }

        boolean hasReadable(Field field) {
            return valuesOf(field).anyMatch(value -> value.getNodeType() == typeOf(field));
        }

        private boolean hasName(Field field) {
            return valuesOf(field).findAny().isPresent();
        }

        private long countUnknownFields(JsonNodeType type) {
            Stream<JsonNode> unknown = relatedValues(name -> Field.named(name).isEmpty());
            return unknown.filter(value -> value.getNodeType() == type).count();
        }

        private boolean writesZeros() {
            Stream<JsonNode> values = relatedValues(name -> !isProtocolField(name));
            return values.anyMatch(value -> value.isNumber() && value.asDouble() == 0);
        }

        /** Returns the values under all spellings and synonyms of a field. */
        private Stream<JsonNode> valuesOf(Field field) {
            return relatedValues(name -> Field.named(name).equals(Optional.of(field)));
        }

        /** Returns the values of the fields whose names pass a test, and are not {@link #UNRELATED}. */
        private Stream<JsonNode> relatedValues(Predicate<String> nameTest) {
            return firstValues.keySet().stream()
                    .filter(name -> !UNRELATED.matcher(Field.normalize(name)).matches())
                    .filter(nameTest)
                    .map(firstValues::get);
        }

        String describe(List<Field> unread) {
            List<String> present = firstValues.keySet().stream().filter(name -> !isProtocolField(name)).toList();
            List<String> needed = unread.stream().map(this::describeNeeded).toList();
            String has = present.isEmpty() ? "no fields" : Nouns.list(present, MAX_LISTED_FIELDS);
            return "%s has %s, but needs %s".formatted(subject, has, Nouns.list(needed, MAX_LISTED_FIELDS));
        }

        private String describeNeeded(Field field) {
            if (hasName(field)) {
                return field + " as a JSON " + typeOf(field).name().toLowerCase(Locale.ROOT);
            }
            return field.toString();
        }
    }
}
