package bench.workload.model;

import module java.base;
import bench.check.Requirement;
import bench.check.Violation;
import bench.check.liveness.Coordination;

/**
 * Compares the requests and replies of a quiet run with a {@link Model}, one after another, up to the first mismatch. A
 * quiet run has no faults, and sends one request at a time.
 *
 * <p>Not every unexpected reply is a mismatch. A read may lag, and a node may refuse requests during an election. Such
 * a reply leaves the model as it is, and the client tries again. It becomes a mismatch only if the retries do no better
 * within {@link QuietClient#MAX_WAIT_NANOS}.
 *
 * <p>Where nodes elect a leader, a follower may refuse any request, and the client then asks the next node. The tries
 * up to the first reply that is not such a refusal form a <em>round</em>. Only the last reply of a round is compared.
 */
final class ExchangeChecker {

    /** Tries that are this far apart are not consecutive: a retry between them was left out, as by the shrinker. */
    private static final long MAX_RETRY_GAP_NANOS = 2 * QuietClient.MAX_RETRY.toNanos();

    /** What an exchange means for the client. */
    enum Outcome {

        /** A request that may change the state got an acceptable reply. */
        CHANGED,

        /** A read got an acceptable reply. */
        READ,

        /** The node may be a follower, so another one may serve the request. */
        TRY_NEXT_NODE,

        /** The node lags, or cannot serve the request yet. */
        TRY_LATER,

        /** Nothing more can be checked: there was a mismatch, or a request that no client would send. */
        STOP
    }

    private final Model model;
    private final List<String> nodes;
    private final Coordination coordination;

    /** The accepted requests that may have changed the state, oldest first. */
    private final List<Exchange> changes = new ArrayList<>();

    private Optional<Mismatch> mismatch = Optional.empty();

    /** The first reply that was not the expected one, but deserves only a warning. */
    private Optional<Mismatch> firstTolerated = Optional.empty();

    /** The tries of the current request. Null if the last request has been accepted. */
    private Tries tries;

    private boolean isElectionOver;

    /** Until this time, a node may still hold a lock for the last change. */
    private long settledNanos;

    private int checkedRequests;

    /** The consecutive tries of one request. */
    private final class Tries {

        private final Exchange first;
        private Exchange last;

        /** The nodes that have refused the request in the current round. */
        private final Set<String> refusingNodes = new HashSet<>();

        /** When the first round ended, which is when the client began to wait. Empty until then. */
        private OptionalLong firstRoundEndNanos = OptionalLong.empty();

        Tries(Exchange first) {
            this.first = first;
        }

        /** Whether this request is a further try, and not a new request. */
        boolean areContinuedBy(Request request) {
            boolean isSameRequest = request.body().equals(first.request().body());
            boolean followsSoon = request.nanos() - last.end().time() < MAX_RETRY_GAP_NANOS;
            boolean goesToRightNode = request.node().equals(first.node()) || mayBeFromFollower(last);
            return isSameRequest && followsSoon && goesToRightNode;
        }

        /**
         * Adds a try. Any reply ends the round, except a refusal that may come from a follower. That ends the round
         * only if all nodes have refused, because they cannot all be followers of a working leader.
         */
        void add(Exchange exchange) {
            last = exchange;
            if (mayBeFromFollower(exchange)) {
                refusingNodes.add(exchange.node());
                if (refusingNodes.size() < nodes.size()) {
                    return;
                }
            }
            refusingNodes.clear();
            if (firstRoundEndNanos.isEmpty()) {
                firstRoundEndNanos = OptionalLong.of(exchange.end().time());
            }
        }

        /** Whether the last try has ended its round. */
        boolean isRoundOver() {
            return refusingNodes.isEmpty();
        }

        long waitedNanos() {
            return last.end().time() - firstRoundEndNanos.orElseThrow();
        }

        Mismatch toMismatch(Expected expected) {
            List<Exchange> causes = List.copyOf(model.causes(last, changes));
            return new Mismatch(causes, model.missedWrite(last, changes), first, last, expected, waitedNanos());
        }
    }

    ExchangeChecker(Model model, List<String> nodes, Coordination coordination) {
        this.model = model;
        this.nodes = nodes;
        this.coordination = coordination;
    }

    /** Checks the next exchange, during which no other request may have been in flight. */
    Outcome check(Exchange exchange) {
        Optional<Expected> expected = model.expect(exchange.request());
        if (expected.isEmpty()) {
            return Outcome.STOP;
        }
        checkedRequests++;
        if (hasFailedWhileSettling(exchange)) {
            return Outcome.TRY_LATER;
        }

        if (tries == null || !tries.areContinuedBy(exchange.request())) {
            tries = new Tries(exchange);
        }
        tries.add(exchange);
        return tries.isRoundOver() ? checkRound(exchange, expected.get()) : Outcome.TRY_NEXT_NODE;
    }

    /**
     * Whether a request has failed so soon after a change that a lock may be the reason. The quiet run's client waits
     * long enough. But a replay keeps the original times, even if the change now takes longer.
     */
    private boolean hasFailedWhileSettling(Exchange exchange) {
        return exchange.request().nanos() < settledNanos && exchange.end().isFail() && !exchange.isAnswered();
    }

    /** Compares the reply that has ended a round with the expected one. */
    private Outcome checkRound(Exchange exchange, Expected expected) {
        if (expected.isMetBy(exchange) || model.acceptsError(exchange)) {
            return accept(exchange, expected);
        }

        boolean isUsable = !expected.isUnusable(exchange);
        if (isUsable && expected.tolerates().test(exchange.reply())) {
            if (firstTolerated.isEmpty()) {
                firstTolerated = Optional.of(tries.toMismatch(expected));
            }
            return accept(exchange, expected);
        }

        if (mayImprove(exchange, expected) && tries.waitedNanos() < QuietClient.MAX_WAIT_NANOS) {
            return Outcome.TRY_LATER;
        }
        mismatch = Optional.of(tries.toMismatch(expected));
        return Outcome.STOP;
    }

    /** Whether a correct node may give this unexpected reply now, and the expected one later. */
    private boolean mayImprove(Exchange exchange, Expected expected) {
        boolean mayAwaitElection = coordination != Coordination.NONE && !isElectionOver;
        if (mayAwaitElection && exchange.isRefused()) {
            return true;
        }
        // Lag can explain a stale result, but neither an error nor a malformed reply.
        boolean mayLag = expected.kind() == Expected.Kind.LAGGING_READ;
        return mayLag && exchange.end().isOk() && !expected.isUnusable(exchange);
    }

    /** Ends the tries of the current request, and applies it to the model. */
    private Outcome accept(Exchange exchange, Expected expected) {
        Request firstRequest = tries.first.request();
        tries = null;
        isElectionOver |= model.provesElection(expected);
        model.apply(exchange);

        if (expected.isChange()) {
            changes.add(exchange);
            settledNanos = exchange.end().time() + QuietClient.settlingTime(coordination).toNanos();
            return Outcome.CHANGED;
        }

        // Models track what each node has read. If a follower has refused the read, the result counts for it, too.
        boolean isServedByOtherNode = !firstRequest.node().equals(exchange.node());
        if (isServedByOtherNode) {
            model.apply(new Exchange(firstRequest, exchange.end()));
        }
        return Outcome.READ;
    }

    private boolean mayBeFromFollower(Exchange exchange) {
        return coordination == Coordination.CONSENSUS && exchange.isRefused();
    }

    /** Returns the result of all checks so far. */
    QuietRun.Deviations deviations() {
        Map<Requirement, Violation> violations =
                mismatch.map(found -> Map.of(found.requirement(), found.violation())).orElse(Map.of());
        return new QuietRun.Deviations(violations, firstTolerated.map(Mismatch::warning), checkedRequests);
    }
}
