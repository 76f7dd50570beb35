package bench.spec;

import module java.base;

/**
 * A workload of your own: which requests clients send, and what must hold in the end. Implement it in a class that is
 * named like its file, and run {@code maelstrom test -w BankWorkload.java --bin bank.java}.
 *
 * <p>Messages are records. The request {@code Transfer} is sent with the type {@code transfer}, and its reply is a
 * {@code TransferOk}, which is declared beside it. Names of types and fields are in snake_case.
 *
 * <p>Shrinking leaves out requests, and changes their times. So a correct node must pass with any subset of the
 * requests, in any order. Several runs may use one instance at the same time, so it must have no state.
 */
public interface WorkloadSpec {

    /** Returns the next request of this client. It may depend only on the argument, so that a seed repeats a run. */
    Record request(Client client);

    /**
     * Returns the requests that each node gets at the end, after all faults. They must only read, and succeed in any
     * state: the bench repeats them until they succeed, and again if {@link #check} fails, because a node may lag.
     */
    default List<Record> finalRequests() {
        return List.of();
    }

    /**
     * Checks a run with {@link #require}. Any exception counts as a mistake of the workload, and not of the node.
     *
     * @param calls the calls that {@link #request} has chosen, in the order in which they began
     * @param finals the final requests, node by node. All have succeeded
     */
    default void check(List<Call> calls, List<Call> finals) {}

    /**
     * Fails the run unless the condition holds.
     *
     * @param otherwise says what is wrong, as in "The balances add up to 309, not to 300"
     * @param proof the calls that show it. The trace has them, and marks the one that ended last
     */
    default void require(boolean condition, String otherwise, List<Call> proof) {
        if (!condition) {
            throw new FailedCheck(otherwise, proof);
        }
    }

    /**
     * A client that is about to send a request. It sends all its requests to one node, one at a time.
     *
     * @param name as in a scenario: {@code n0} for the first client of n0, and {@code n0/1} for the second
     * @param node the node that gets the request
     * @param nodes all nodes of the cluster
     * @param number a positive number that no other request of the run gets, for unique values
     * @param key the key that all clients use at the moment. It changes before its history gets too hard to check
     * @param random the only source of randomness that a workload may use
     */
    record Client(String name, String node, List<String> nodes, long number, long key, RandomGenerator random) {

        /** Returns one of the choices at random. */
        public <T> T oneOf(List<? extends T> choices) {
            if (choices.isEmpty()) {
                throw new IllegalArgumentException("oneOf needs at least one choice");
            }
            return choices.get(random.nextInt(choices.size()));
        }
    }

    /** What a client knows about its request. */
    enum Outcome {
        /** The request has taken effect, and has a reply. */
        OK,

        /** The node has replied with a definite error, so the request never takes effect. */
        FAILED,

        /** After a timeout or an indefinite error, the request may take effect at any later time, or never. */
        UNKNOWN
    }

    /**
     * A request and how it ended. Times are in nanoseconds since the run began.
     *
     * @param reply null unless the outcome is {@code OK}
     * @param ended {@code Long.MAX_VALUE} if the outcome is {@code UNKNOWN}, so that comparisons need no special case
     */
    record Call(String node, Record request, Outcome outcome, Record reply, long began, long ended) {

        /** Returns the reply of a call whose outcome is {@code OK}, as in {@code call.reply(BalanceOk.class)}. */
        public <R extends Record> R reply(Class<R> type) {
            if (outcome != Outcome.OK) {
                throw new IllegalStateException(request + " has no reply, because its outcome is " + outcome);
            }
            return type.cast(reply);
        }
    }

    /** How {@link #require} ends a check. Only the bench catches it. */
    final class FailedCheck extends Error {

        private final transient List<Call> proof;

        private FailedCheck(String message, List<Call> proof) {
            super(Objects.requireNonNull(message, "require needs a message"));
            this.proof = List.copyOf(proof);
        }

        public List<Call> proof() {
            return proof;
        }
    }
}
