package bench.check.raft;

import module java.base;

/**
 * The JSON fields that the Raft check reads. The first three belong to Maelstrom's protocol. The others have their
 * names from the Raft paper, and are also recognized by their usual synonyms.
 */
enum Field {
    TYPE,
    MSG_ID,
    IN_REPLY_TO,
    TERM,
    PRE_VOTE,
    LAST_LOG_INDEX,
    LAST_LOG_TERM,
    VOTE_GRANTED("granted"),
    PREV_LOG_INDEX("previous_log_index"),
    PREV_LOG_TERM("previous_log_term"),
    ENTRIES,
    LEADER_COMMIT("leader_commit_index", "commit_index"),
    SUCCESS,
    LAST_INCLUDED_INDEX,
    LAST_INCLUDED_TERM,

    /** The field {@code term} within a log entry, as opposed to the term of the whole message. */
    ENTRY_TERM;

    private final List<String> synonyms;

    Field(String... synonyms) {
        this.synonyms = List.of(synonyms);
    }

    /** Returns the field that a name in a message stands for, in any spelling, or empty if the check ignores it. */
    static Optional<Field> named(String name) {
        String normalized = normalize(name);
        return Stream.of(values()).filter(field -> field.isCalled(normalized)).findFirst();
    }

    private boolean isCalled(String normalized) {
        return normalize(name()).equals(normalized)
                || synonyms.stream().map(Field::normalize).anyMatch(normalized::equals);
    }

    /** Removes case and separators: {@code prev_log_index} and {@code prevLogIndex} become {@code prevlogindex}. */
    static String normalize(String name) {
        return name.toLowerCase(Locale.ROOT).replace("_", "").replace("-", "");
    }

    /** Returns what messages to the user call this field. */
    @Override
    public String toString() {
        return this == ENTRY_TERM ? "term in an entry" : name().toLowerCase(Locale.ROOT);
    }
}
