package bench.check.raft.checklist;

import module java.base;

/** One candidate's attempt to win the election of one Raft term. */
final class Campaign {

    final long term;

    /** The candidate's first {@code request_vote} of this term. */
    final TimedMessage request;

    private final SequencedMap<String, TimedMessage> firstAnswerBySender = new LinkedHashMap<>();
    private OptionalLong wonNanos = OptionalLong.empty();

    Campaign(long term, TimedMessage request) {
        this.term = term;
        this.request = request;
    }

    String candidate() {
        return request.sender();
    }

    /** Returns the first answer of each node that has answered: a vote, a refusal or an error. */
    List<TimedMessage> answers() {
        return List.copyOf(firstAnswerBySender.values());
    }

    /** Whether the votes of a majority have reached the candidate. */
    boolean isWon() {
        return wonNanos.isPresent();
    }

    /** Returns when the deciding vote arrived. The campaign must be {@linkplain #isWon won}. */
    long wonNanos() {
        return wonNanos.orElseThrow();
    }

    void noteAnswer(TimedMessage answer) {
        firstAnswerBySender.putIfAbsent(answer.sender(), answer);
    }

    /** Notes that the candidate has a majority at this time. Further votes do not change the time of the win. */
    void noteMajority(long nanos) {
        if (!isWon()) {
            wonNanos = OptionalLong.of(nanos);
        }
    }
}
