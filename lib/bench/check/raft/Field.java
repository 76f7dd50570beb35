package bench.check.raft;

import module java.base;

/** The fields of Raft's messages that the check reads, with the paper's names and their usual synonyms. */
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
    /** The field {@code term} of an entry. */
    ENTRY_TERM;

    private final List<String> synonyms;

    Field(String... synonyms) {
        this.synonyms = List.of(synonyms);
    }

    static Optional<Field> named(String name) {
        return Stream.of(values())
                .filter(field ->
                        Stream.concat(Stream.of(field.name()), field.synonyms.stream())
                                .map(Field::letters)
                                .anyMatch(letters(name)::equals))
                .findFirst();
    }

    /** The same for {@code prev_log_index}, {@code prevLogIndex} and {@code prev-log-index}. */
    static String letters(String name) {
        return name.toLowerCase(Locale.ROOT).replace("_", "").replace("-", "");
    }

    @Override
    public String toString() {
        return this == ENTRY_TERM ? "term in an entry" : name().toLowerCase(Locale.ROOT);
    }
}
