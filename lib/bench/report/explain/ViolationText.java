package bench.report.explain;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Times;
import bench.check.Anomaly;
import bench.check.Phrases;
import bench.check.Stats;
import bench.check.Violation;
import bench.check.linear.RegisterCall;
import bench.check.liveness.Recovery;
import bench.finding.Finding;
import bench.history.Op;
import bench.history.OpError;
import bench.history.format.Json;
import bench.report.cost.Profile;
import bench.report.cost.Route;
import bench.report.cost.Sample;
import bench.report.explain.Explanation.Sentences;
import bench.report.explain.trace.Trace;
import bench.report.index.LinkedMessage;
import bench.run.result.Judge;

/**
 * Puts a checker's violation into sentences: its proof, and what only the run's journal shows.
 *
 * <p>A checker sees just the clients' operations. It can say that a request timed out, but not that the node did reply,
 * with a wrong {@code in_reply_to}.
 */
record ViolationText(Run run, Finding finding, ViolationDetail detail) {

    private static final String NO_ROUTE =
            "No slow value can be followed from hop to hop, because the messages do not contain it as a number.";

    private static final String STABLE_LATENCY =
            "Its stable latency is shorter, because that ends at the last read that missed it.";

    /** @param trace shows the operations, and gives their clients names. If it has no steps, the text lists them */
    Sentences explain(Trace trace) {
        Violation violation = detail.violation();
        List<String> text = new ArrayList<>(describeProof(trace));
        describeOtherOperations().ifPresent(text::add);
        if (!run.index.isEmpty()) {
            text.addAll(describeJournal());
        }
        text.addAll(violation.others().lines());
        detail.refusedCommit().map(ViolationText::describeRefusal).ifPresent(text::add);
        if (detail.isStaleRead()) {
            text.add("The key-value service returned stale data, which accounts for the difference.");
        }

        Anomaly anomaly = Anomaly.named(violation.anomaly());
        return new Sentences(anomaly.noun(), text, anomaly.hint(), followedValue(), /* log= */ List.of());
    }

    /** Returns the checker's claim and its reasons. A node that keeps refusing a commit only looks stuck to it. */
    private List<String> describeProof(Trace trace) {
        List<String> proof = detail.violation().proof().lines(run.clients(trace));
        if (detail.refusedCommit().isEmpty() || !Recovery.isRecoveryViolation(detail.violation())) {
            return proof;
        }
        RefusedCommit commit = detail.refusedCommit().get();
        String offset = commit.offset() < commit.committed() ? "an older offset" : "the same offset again";
        String claim =
                "%s must acknowledge a commit of %s, but keeps refusing it with %s."
                        .formatted(commit.node(), offset, Phrases.describe(commit.error()));
        return Stream.concat(Stream.of(claim), proof.stream().skip(1)).toList();
    }

    private static String describeRefusal(RefusedCommit commit) {
        return "%s refused to commit offset %d of key %s, when %d was committed. That fails the poll."
                .formatted(commit.node(), commit.offset(), Json.write(commit.key()), commit.committed());
    }

    /**
     * Says that the other operations are correct, if one kind never succeeded. The node may not be meant to have that
     * kind: a register may offer no compare-and-set, and its author still wants to know about its reads and writes.
     */
    private Optional<String> describeOtherOperations() {
        if (!finding.code().equals(Stats.NEVER_SUCCEEDED) || !detail.areAnswersCorrect()) {
            return Optional.empty();
        }
        if (run.history.clientOps().noneMatch(Op::isOk)) {
            return Optional.empty();
        }
        boolean isRegister = run.history.invocations().allMatch(RegisterCall::isRegisterCall);
        return Optional.of("All other operations are " + (isRegister ? "linearizable." : "correct."));
    }

    private List<String> describeJournal() {
        Violation violation = detail.violation();
        List<String> facts = new ArrayList<>();
        if (violation.anomaly().equals(Judge.LIMITS) && !ViolationFindings.isLatencyLimit(violation)) {
            describeMostFrequentType().ifPresent(facts::add);
        }
        if (Recovery.isRecoveryViolation(violation)) {
            whyNotRecovered().ifPresent(facts::add);
        } else if (detail.failedOp().isPresent()) {
            facts.addAll(describeFailedRequest(detail.failedOp().get(), detail.retries()));
        }
        boolean isWrongAnswer = detail.failedOp().isEmpty() && !violation.operations().isEmpty();
        if (isWrongAnswer) {
            facts.addAll(describeWrongAnswer());
        }
        if (detail.slowRoute().isPresent()) {
            facts.addAll(List.of(describeRoute(detail.slowRoute().get()), STABLE_LATENCY));
        } else if (detail.isFirstLatencyLimit() && run.nodes().size() > 1) {
            facts.add(NO_ROUTE);
        }
        return facts;
    }

    /** Returns the value that was lost or slow, as JSON, or "" if the trace follows no value. */
    private String followedValue() {
        if (finding.code().equals("lost") && !run.index.isEmpty()) {
            return Json.write(detail.violation().values().getFirst());
        }
        return detail.slowRoute().map(Route::value).orElse("");
    }

    private String describeRoute(Route route) {
        String adjective = detail.violation().values().contains(Judge.MEDIAN) ? "typical" : "slow";
        String hops = Nouns.count(route.hops().size(), "hop");
        long waitedMillis = route.totalMillis(Route.Hop::waitedNanos);
        long travelledMillis = route.totalMillis(Route.Hop::travelledNanos);
        return "A %s value, %s, reached the last node in %s: it waited %d ms, and travelled %d ms."
                .formatted(adjective, route.value(), hops, waitedMillis, travelledMillis);
    }

    /**
     * Says why a node has not recovered after the faults. A correct node may also fail a request during a fault, so the
     * reason for the first failure does not matter here.
     */
    private Optional<String> whyNotRecovered() {
        return detail.failedOp().flatMap(this::describeDeafNode).or(this::describeFinalSilence);
    }

    /** Says if the nodes had stopped talking for good by the last operation or fault. */
    private Optional<String> describeFinalSilence() {
        if (!haveServersTalked()) {
            return Optional.empty();
        }
        long lastNanos =
                run.index.messages().reversed().stream()
                        .filter(LinkedMessage::isBetweenServers)
                        .findFirst()
                        .orElseThrow()
                        .nanos();
        if (lastNanos > run.history.ops().getLast().time()) {
            return Optional.empty();
        }
        return Optional.of("No node sent a server message after " + Times.seconds(lastNanos) + ".");
    }

    private boolean haveServersTalked() {
        return run.index.messages().stream()
                .anyMatch(message -> message.isBetweenServers() && !message.src().equals(message.dest()));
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
        retries.map(Retries::describe).ifPresent(facts::add);
        if (Run.timedOut(failed)) {
            whyNoReply(failed).ifPresent(facts::add);
        }
        describeMissingErrorCode(failed).ifPresent(facts::add);
        return facts;
    }

    /** Says if the nodes never talked to each other, or if values were there before anybody had written them. */
    private List<String> describeWrongAnswer() {
        List<String> facts = new ArrayList<>();
        // Nodes can generate unique ids without talking, so their silence does not explain a duplicate.
        boolean isSolvedWithoutMessages = detail.violation().anomaly().equals("duplicate-id");
        if (detail.needsOtherNodes() && !isSolvedWithoutMessages && !haveServersTalked()) {
            facts.add("The nodes never sent each other a message.");
        }
        Optional<Violation> leftOver = run.leftOver();
        if (leftOver.isPresent() && !detail.violation().anomaly().equals("left-over")) {
            facts.add(leftOver.get().proof().lines(run.clients(Trace.NONE)).getFirst());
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
        return Optional.of(format.formatted(reply.src(), Phrases.plain(run.index.body(reply).text()), requestId));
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
