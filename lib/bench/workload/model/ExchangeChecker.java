package bench.workload.model;

import module java.base;
import bench.check.liveness.Coordination;

/**
 * Compares the exchanges of a quiet run with a model, one after another. A read that lags and a refusal are excused
 * for a while: they leave the model as it is, and fail only if their retries do no better.
 */
final class ExchangeChecker {

    /** Tries that are this far apart are not consecutive: a retry between them was left out. */
    private static final long BREAK_NANOS = 2 * QuietClient.MAX_RETRY.toNanos();

    /** What an exchange means for the client. */
    enum Outcome {

        /** A change got the expected reply. */
        CHANGED,

        /** A read got the expected reply. */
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
    private final List<Exchange> changes = new ArrayList<>();
    private Optional<Mismatch> mismatch = Optional.empty();
    private Optional<Mismatch> firstTolerated = Optional.empty();

    /** Null if the last exchange needs no retry. */
    private Tries tries;

    private boolean isElectionOver;

    /** Until this time, a node may still hold a lock for the last change. */
    private long settledNanos;

    private int checked;

    /** The consecutive tries of one request. A round of them ends with a reply that is not a follower's refusal. */
    private final class Tries {

        private final Exchange first;
        private final Set<String> refusedInRound = new HashSet<>();
        private Exchange last;
        private OptionalLong firstRoundEndNanos = OptionalLong.empty();

        Tries(Exchange first) {
            this.first = first;
        }

        boolean areContinuedBy(Request request) {
            return request.body().equals(first.request().body())
                    && request.nanos() - last.end().time() < BREAK_NANOS
                    && (request.node().equals(first.node()) || isFromFollower(last));
        }

        /** Returns whether the try ends its round. If all nodes have refused, the last one was no follower. */
        boolean add(Exchange exchange) {
            last = exchange;
            if (isFromFollower(exchange)) {
                refusedInRound.add(exchange.node());
                if (refusedInRound.size() < nodes.size()) {
                    return false;
                }
            }
            refusedInRound.clear();
            firstRoundEndNanos = OptionalLong.of(firstRoundEndNanos.orElse(exchange.end().time()));
            return true;
        }

        long waitedNanos() {
            return last.end().time() - firstRoundEndNanos.orElseThrow();
        }

        Mismatch mismatch(Expected expected) {
            return new Mismatch(List.copyOf(model.causes(last, changes)), first, last, expected, waitedNanos());
        }
    }

    ExchangeChecker(Model model, List<String> nodes, Coordination coordination) {
        this.model = model;
        this.nodes = nodes;
        this.coordination = coordination;
    }

    /** Takes the next exchange, during which no other request was under way. */
    Outcome check(Exchange exchange) {
        Optional<Expected> expected = model.expect(exchange.request());
        if (expected.isEmpty()) {
            return Outcome.STOP;
        }
        checked++;
        if (exchange.request().nanos() < settledNanos && exchange.end().isFail() && !exchange.isAnswered()) {
            return Outcome.TRY_LATER; // a replay keeps its times, even if the last change was slower than in the run
        }
        if (tries == null || !tries.areContinuedBy(exchange.request())) {
            tries = new Tries(exchange);
        }
        return tries.add(exchange) ? checkRound(exchange, expected.get()) : Outcome.TRY_NEXT_NODE;
    }

    private Outcome checkRound(Exchange exchange, Expected expected) {
        if (expected.isMetBy(exchange)) {
            return accept(exchange, expected);
        }
        boolean isUsable = !expected.isUnusable(exchange);
        if (isUsable && expected.tolerates().test(exchange.reply())) {
            firstTolerated = firstTolerated.or(() -> Optional.of(tries.mismatch(expected)));
            return accept(exchange, expected);
        }
        boolean mayLag = isUsable && expected.kind() == Expected.Kind.LAGGING_READ && exchange.end().isOk();
        boolean mayElect = coordination != Coordination.NONE && exchange.isRefused() && !isElectionOver;
        if ((mayLag || mayElect) && tries.waitedNanos() < QuietClient.MAX_WAIT_NANOS) {
            return Outcome.TRY_LATER;
        }
        mismatch = Optional.of(tries.mismatch(expected));
        return Outcome.STOP;
    }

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
        if (!firstRequest.node().equals(exchange.node())) { // a follower reads through the node that serves for it
            model.apply(new Exchange(firstRequest, exchange.end()));
        }
        return Outcome.READ;
    }

    private boolean isFromFollower(Exchange exchange) {
        return coordination == Coordination.CONSENSUS && exchange.isRefused();
    }

    QuietRun.Deviations deviations() {
        return new QuietRun.Deviations(
                mismatch.map(found -> Map.of(found.requirement(), found.violation())).orElse(Map.of()),
                firstTolerated.map(Mismatch::warning),
                checked);
    }
}
