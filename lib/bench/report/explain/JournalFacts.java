package bench.report.explain;

import module java.base;
import bench.base.text.Times;
import bench.check.Phrases;
import bench.check.Violation;
import bench.check.liveness.Recovery;
import bench.history.Op;
import bench.history.OpError;
import bench.report.cost.Profile;
import bench.report.cost.Sample;
import bench.report.index.LinkedMessage;
import bench.run.result.Judge;

/**
 * Adds to the explanation of a violation what only the run's journal shows.
 *
 * <p>A checker sees just the clients' operations. It can say that a request timed out, but not that the node did reply,
 * with a wrong {@code in_reply_to}.
 */
record JournalFacts(Run run) {

    /** Returns the explanation with the facts that apply, and with the route of a lost or slow value. */
    Explanation addTo(Explanation explanation, ViolationDetail detail) {
        Violation violation = detail.violation();
        List<String> facts = new ArrayList<>();
        if (isMessageLimit(violation)) {
            describeMostFrequentType().ifPresent(facts::add);
        }
        if (Recovery.isRecoveryViolation(violation)) {
            whyNotRecovered(detail).ifPresent(facts::add);
        } else if (detail.failedOp().isPresent()) {
            facts.addAll(describeFailedRequest(detail.failedOp().get(), detail.retries()));
        }
        boolean isWrongAnswer = detail.failedOp().isEmpty() && !explanation.finding().operations().isEmpty();
        if (isWrongAnswer) {
            facts.addAll(describeWrongAnswer(detail));
        }
        return withRouteOfValue(explanation.withMoreLines(facts), detail);
    }

    private static boolean isMessageLimit(Violation violation) {
        return violation.anomaly().equals(Judge.LIMITS) && !ViolationFindings.isLatencyLimit(violation);
    }

    /** Adds the route that a slow or lost value took from node to node, if the violation is about such a value. */
    private Explanation withRouteOfValue(Explanation explanation, ViolationDetail detail) {
        Violation violation = detail.violation();
        if (detail.isFirstLatencyLimit()) {
            return ValueRoute.addToLatencyLimit(explanation, violation, run);
        }
        if (violation.anomaly().equals("lost")) {
            return ValueRoute.addToLostValue(explanation, violation, run);
        }
        return explanation;
    }

    /**
     * Says why a node has not recovered after the faults. A correct node may also fail a request during a fault, so the
     * reason for the first failure does not matter here.
     */
    private Optional<String> whyNotRecovered(ViolationDetail detail) {
        return detail.failedOp().flatMap(this::describeDeafNode).or(run::finalSilence);
    }

    /** Names the most frequent type of message. The profile shows it too, but some users see only the findings. */
    private Optional<String> describeMostFrequentType() {
        Profile profile = run.profiler().profile(Sample.NONE);
        if (profile.messages().isEmpty()) {
            return Optional.empty();
        }
        Profile.Row largest = profile.messages().getFirst();
        long percent = 100 * largest.count() / profile.messageCount();
        return Optional.of("%d %% of them have the type %s.".formatted(percent, Phrases.plain(largest.type())));
    }

    /**
     * Says why a request has failed.
     *
     * @param failed the completion of the failed operation, as in the methods below
     */
    private List<String> describeFailedRequest(Op failed, Optional<Retries> retries) {
        List<String> facts = new ArrayList<>();
        retries.map(Retries::sentences).ifPresent(facts::addAll);
        if (Run.timedOut(failed)) {
            whyNoReply(failed).ifPresent(facts::add);
        }
        describeMissingErrorCode(failed).ifPresent(facts::add);
        return facts;
    }

    /** Says if the nodes never talked to each other, or if values were there before anybody had written them. */
    private List<String> describeWrongAnswer(ViolationDetail detail) {
        List<String> facts = new ArrayList<>();
        // Nodes can generate unique ids without talking, so their silence does not explain a duplicate.
        boolean isSolvedWithoutMessages = detail.violation().anomaly().equals("duplicate-id");
        if (detail.needsOtherNodes() && !isSolvedWithoutMessages) {
            run.silence().ifPresent(facts::add);
        }
        Optional<Violation> leftOver = run.leftOver();
        if (leftOver.isPresent() && !detail.violation().anomaly().equals("left-over")) {
            boolean areTraced = false;
            facts.add(leftOver.get().proof().lines(run.clients(areTraced, Map.of())).getFirst());
        }
        return facts;
    }

    /** Returns the first known reason why the client of an operation got no reply in time. */
    private Optional<String> whyNoReply(Op failed) {
        return describeDeafNode(failed)
                .or(() -> droppedReply(failed))
                .or(() -> describeStrayReply(failed))
                .or(() -> describeHang(failed));
    }

    /**
     * Says why the operation's node was deaf, which means that Maelstrom had stopped reading the node's output. Returns
     * empty if the node was not deaf.
     */
    private Optional<String> describeDeafNode(Op failed) {
        return run.deafness(failed)
                .map("Maelstrom had stopped reading the node's output by then, because %s."::formatted);
    }

    /** Says if the helper has dropped the reply, because it came too late. */
    private Optional<String> droppedReply(Op failed) {
        Optional<String> age = run.droppedReply(failed).map(duration -> Times.seconds(duration.toNanos()));
        return age.map("The helper dropped the reply, because the request was %s old."::formatted);
    }

    /** Says if the node has sent its client a message that did not refer to the request. */
    private Optional<String> describeStrayReply(Op failed) {
        List<LinkedMessage> exchange = run.exchange(failed); // the request, and then what the node has sent the client
        if (exchange.size() < 2) {
            return Optional.empty();
        }
        String requestId = exchange.getFirst().header().msgId();
        LinkedMessage reply = exchange.get(1);
        String format = "%s sent its client %s, but in_reply_to must be %s.";
        return Optional.of(format.formatted(reply.src(), Phrases.plain(run.index.body(reply)), requestId));
    }

    /** Says when the operation's node last replied, if it has hung since then. */
    private Optional<String> describeHang(Op failed) {
        OptionalLong lastReplyNanos = run.hungSince(failed);
        if (lastReplyNanos.isEmpty()) {
            return Optional.empty();
        }
        String time = Times.seconds(lastReplyNanos.getAsLong());
        return Optional.of(run.nodeOf(failed) + " last replied to a client at " + time + ".");
    }

    /**
     * Quotes an error reply that has no integer as its code. The history cannot show that, because it has one code for
     * all errors that Maelstrom does not know.
     */
    private Optional<String> describeMissingErrorCode(Op failed) {
        boolean isUnknownError = failed.error() instanceof OpError.Reply(int code, _) && code == OpError.UNKNOWN_CODE;
        if (!isUnknownError) {
            return Optional.empty();
        }
        return run.errorReply(failed)
                .filter(body -> !(body.get("code") instanceof Long))
                .map(Phrases::brief)
                .map("The reply was %s, but an error needs a whole number in \"code\"."::formatted);
    }
}
