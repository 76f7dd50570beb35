package bench.check.raft;

import static bench.check.raft.Field.LAST_LOG_INDEX;
import static bench.check.raft.Field.LAST_LOG_TERM;
import static bench.check.raft.Field.LEADER_COMMIT;
import static bench.check.raft.Field.SUCCESS;
import static bench.check.raft.Field.VOTE_GRANTED;

import module java.base;

/**
 * The safety rules of Raft that {@link RaftChecker} checks. Each has a title, its place in the Raft paper, what the
 * check is based on, what can go wrong if it is broken, and the message fields that the check needs.
 */
enum RaftRule {
    ELECTION_SAFETY(
            "Election Safety",
            "section 5.2",
            Basis.TERMS_AND_VOTES,
            "Two leaders can commit different entries at one index, so an acknowledged write can be lost."),
    STALE_TERMS(
            "stale terms",
            "section 5.1",
            Basis.TERMS_AND_VOTES,
            "A deposed leader can still reach a majority, and overwrite what its successor has committed.",
            SUCCESS),
    ONE_VOTE(
            "one vote per term",
            "section 5.2",
            Basis.TERMS_AND_VOTES,
            "Both candidates can win, and two leaders can overwrite each other's committed entries.",
            VOTE_GRANTED),
    MAJORITY_OF_VOTES(
            "majority of votes",
            "section 5.2",
            Basis.TERMS_AND_VOTES,
            "Another node can win this term too, and two leaders can overwrite each other's committed entries.",
            VOTE_GRANTED),
    ELECTION_RESTRICTION(
            "election restriction",
            "section 5.4.1",
            Basis.LOGS,
            "If the candidate wins, it overwrites the entries that it lacks, although they may be committed.",
            LAST_LOG_INDEX,
            LAST_LOG_TERM,
            VOTE_GRANTED,
            SUCCESS),
    LOG_MATCHING(
            "Log Matching",
            "section 5.3",
            Basis.LOGS,
            "Different logs then pass the consistency check, so nodes can apply different commands at one index."),
    CONSISTENCY_CHECK(
            "consistency check",
            "section 5.3",
            Basis.LOGS,
            "Its log may differ from the leader's, so it can apply other commands, or lack committed ones.",
            SUCCESS),
    PERSISTENT_LOG(
            "persistent log",
            "figure 2",
            Basis.LOGS,
            "The leader still counts that copy, so a committed entry can be on no majority, and get lost.",
            SUCCESS),
    COMMITMENT(
            "commitment",
            "sections 5.3 and 5.4.2",
            Basis.LOGS,
            "A node without that entry can still be elected, and overwrite a write that a client saw succeed.",
            LEADER_COMMIT,
            SUCCESS),
    LEADER_COMPLETENESS(
            "Leader Completeness",
            "section 5.4",
            Basis.LOGS,
            "The committed entry is overwritten, although a client may have seen it succeed.",
            LEADER_COMMIT);

    /** What the checker must follow to check a rule. */
    private enum Basis {
        TERMS_AND_VOTES,
        LOGS
    }

    final String title;

    /** The rule's place in the Raft paper. */
    final String paperSection;

    /** A sentence that tells the user what can go wrong if the rule is broken. */
    final String risk;

    /** The fields that must occur in a run. Without them, a breach of this rule does not count. */
    final Set<Field> requiredFields = EnumSet.noneOf(Field.class);

    /** Whether checking this rule depends on knowing which entries each log has. */
    final boolean readsLogs;

    RaftRule(String title, String source, Basis basis, String risk, Field... needs) {
        this.title = title;
        this.paperSection = source;
        this.risk = risk;
        this.readsLogs = basis == Basis.LOGS;
        Collections.addAll(this.requiredFields, needs);
        if (readsLogs) {
            Collections.addAll(this.requiredFields, Field.PREV_LOG_INDEX, Field.PREV_LOG_TERM, Field.ENTRY_TERM);
        }
    }

    /** Whether this rule could blame a correct node if a value of this field was not understood. */
    boolean dependsOn(Field field) {
        boolean shapesLogs =
                field == Field.ENTRIES || field == Field.LAST_INCLUDED_INDEX || field == Field.LAST_INCLUDED_TERM;
        return requiredFields.contains(field) || (readsLogs && shapesLogs);
    }
}
