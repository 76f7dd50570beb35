package bench.check.raft;

import module java.base;
import bench.base.text.Nouns;
import bench.check.raft.RaftMessage.AppendEntries;
import bench.check.raft.RaftMessage.InstallSnapshot;
import bench.check.raft.RaftMessage.Reply;
import bench.check.raft.RaftMessage.Request;
import bench.check.raft.RaftMessage.RequestVote;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeType;

/**
 * Finds the fields that the check cannot read because they have other names or types.
 *
 * <p>That no message has had a field proves nothing, because many encoders leave out zeros. So it counts as unread only
 * if such messages have as many unknown fields of the same JSON type as they lack, or if they do write zeros.
 */
final class FieldCensus {

    /** A message with more names than these has data in them, such as keys. */
    private static final int MAX_KEPT = 100;

    private static final int MAX_NAMES = 8;

    /** Ids and the fields of clients' requests stand in for none of Raft's. */
    private static final Pattern UNRELATED = Pattern.compile(".*id|key|value|from|to|code");

    private final Map<Kind, Sample> samples = new EnumMap<>(Kind.class);

    enum Kind {
        REQUEST_VOTE(Field.TERM, Field.LAST_LOG_INDEX, Field.LAST_LOG_TERM),
        VOTE(Field.VOTE_GRANTED),
        APPEND_ENTRIES(Field.TERM, Field.PREV_LOG_INDEX, Field.PREV_LOG_TERM, Field.ENTRIES, Field.LEADER_COMMIT),
        ACKNOWLEDGEMENT(Field.SUCCESS),
        ENTRY(Field.TERM);

        private final List<Field> expected;

        Kind(Field... expected) {
            this.expected = List.of(expected);
        }

        /** A pre-vote binds nobody, and a snapshot has no zeros to leave out. */
        static Optional<Kind> of(RaftMessage message) {
            return switch (message) {
                case RequestVote request -> request.isPreVote() ? Optional.empty() : Optional.of(REQUEST_VOTE);
                case AppendEntries _ -> Optional.of(APPEND_ENTRIES);
                case InstallSnapshot _ -> Optional.empty();
                case Reply reply -> Optional.of(reply.isVote() ? VOTE : ACKNOWLEDGEMENT);
            };
        }

        /**
         * What a message that was not recognized is meant to be.
         *
         * @param answered the request that its {@code in_reply_to} names
         */
        static Optional<Kind> ofUnread(String type, Optional<Request> answered) {
            String name = Field.letters(type);
            Optional<Kind> request = answered.flatMap(Kind::of);
            if (name.equals("error")) {
                return Optional.empty();
            } else if (name.equals("requestvote")) {
                return Optional.of(REQUEST_VOTE);
            } else if (name.equals("appendentries")) {
                return Optional.of(APPEND_ENTRIES);
            } else if (name.startsWith("requestvote") || request.equals(Optional.of(REQUEST_VOTE))) {
                return Optional.of(VOTE);
            } else if (name.startsWith("appendentries") || request.isPresent()) {
                return Optional.of(ACKNOWLEDGEMENT);
            }
            return Optional.empty();
        }
    }

    /** The fields of all messages of one kind. */
    private static final class Sample {
        private final String subject;

        /** By name, the first value that is not null. */
        private final SequencedMap<String, JsonNode> values = new LinkedHashMap<>();

        Sample(String subject) {
            this.subject = subject;
        }

        void add(JsonNode object) {
            object.forEachEntry((name, value) -> {
                if (!value.isNull() && values.size() < MAX_KEPT) {
                    values.putIfAbsent(name, value);
                }
            });
        }

        List<Field> unreadAmong(List<Field> expected) {
            List<Field> lacking = expected.stream().filter(field -> !has(field)).toList();
            return lacking.stream()
                    .filter(field ->
                            hasName(field)
                                    || hasStandIns(typeOf(field), lacking)
                                    || (typeOf(field) == JsonNodeType.NUMBER && writesZeros()))
                    .toList();
        }

        private boolean has(Field field) {
            return valuesWhere(name -> Field.named(name).equals(Optional.of(field)))
                    .anyMatch(value -> value.getNodeType() == typeOf(field));
        }

        private boolean hasName(Field field) {
            return valuesWhere(name -> Field.named(name).equals(Optional.of(field))).findAny().isPresent();
        }

        private boolean hasStandIns(JsonNodeType type, List<Field> lacking) {
            return valuesWhere(name -> Field.named(name).isEmpty()).filter(value -> value.getNodeType() == type).count()
                    >= lacking.stream().filter(field -> typeOf(field) == type).count();
        }

        private boolean writesZeros() {
            return valuesWhere(name -> !isOfProtocol(name))
                    .anyMatch(value -> value.isNumber() && value.asDouble() == 0);
        }

        private Stream<JsonNode> valuesWhere(Predicate<String> test) {
            return values.keySet().stream()
                    .filter(name -> !UNRELATED.matcher(Field.letters(name)).matches())
                    .filter(test)
                    .map(values::get);
        }

        String describe(List<Field> unread) {
            List<String> names = values.keySet().stream().filter(name -> !isOfProtocol(name)).toList();
            List<String> needed =
                    unread.stream()
                            .map(field ->
                                    field
                                            + (hasName(field)
                                                    ? " as a JSON " + typeOf(field).name().toLowerCase(Locale.ROOT)
                                                    : ""))
                            .toList();
            return "%s has %s, but needs %s"
                    .formatted(
                            subject,
                            names.isEmpty() ? "no fields" : Nouns.list(names, MAX_NAMES),
                            Nouns.list(needed, MAX_NAMES));
        }
    }

    /** @param subject what to call this kind, such as the type of the message */
    void add(Kind kind, String subject, JsonNode object) {
        samples.computeIfAbsent(kind, _ -> new Sample(subject)).add(object);
    }

    /** For each kind of message that is not read whole, the fields that it has, and those that it needs. */
    List<String> describeUnread() {
        List<String> clauses = new ArrayList<>();
        samples.forEach((kind, sample) -> {
            List<Field> unread = unread(kind);
            if (!unread.isEmpty()) {
                clauses.add(sample.describe(unread));
            }
        });
        return clauses;
    }

    boolean isUnread(Kind kind, Field field) {
        return samples.containsKey(kind) && unread(kind).contains(field);
    }

    /** Of the entries, only a dummy has a zero to leave out. */
    private List<Field> unread(Kind kind) {
        Sample sample = samples.get(kind);
        boolean lacksTerm = kind == Kind.ENTRY && !sample.has(Field.TERM);
        return lacksTerm ? kind.expected : sample.unreadAmong(kind.expected);
    }

    private static boolean isOfProtocol(String name) {
        return Field.named(name).filter(List.of(Field.TYPE, Field.MSG_ID, Field.IN_REPLY_TO)::contains).isPresent();
    }

    private static JsonNodeType typeOf(Field field) {
        return switch (field) {
            case VOTE_GRANTED, SUCCESS -> JsonNodeType.BOOLEAN;
            case ENTRIES -> JsonNodeType.ARRAY;
            default -> JsonNodeType.NUMBER;
        };
    }
}
