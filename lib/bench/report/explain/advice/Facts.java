package bench.report.explain.advice;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Times;
import bench.check.Stats;
import bench.check.Violation;
import bench.check.liveness.Starvation;
import bench.engine.Engine.Request;
import bench.finding.Code;
import bench.finding.Detail;
import bench.finding.Finding;
import bench.finding.Finding.Severity;
import bench.finding.NodeError;
import bench.history.Event;
import bench.history.FaultType.Property;
import bench.history.Op;
import bench.history.OpError;
import bench.node.NodeFailure;
import bench.node.threads.BulkRead;
import bench.report.explain.Evidence;
import bench.report.explain.Retries;
import bench.report.explain.Run;
import bench.report.explain.Spread;
import bench.report.explain.ViolationDetail;
import bench.report.explain.log.Abort;
import bench.report.explain.log.RunawayExplainer;
import bench.report.explain.trace.Flow;
import bench.report.explain.trace.Trace;
import bench.report.index.LinkedMessage;
import bench.report.index.Moment;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.result.Judge;
import bench.run.result.RunResult;

/**
 * Lists the facts about a run's first error by which {@link Advice} chooses its row. A fact is a keyword such as {@code
 * timed-out}. Some facts have a value, which a row can use in its sentences.
 *
 * @param findings  all findings of the run, of which the first is the error
 * @param abort     how a node has aborted the run, if one has
 * @param test      the program, and the options of the whole test, of which the run may be a part without faults
 * @param level     the level that the test is for; empty for a plain test
 * @param fallbacks the notes which say that the test ran in a weaker way
 * @param isRace    whether the run is known to pass if no thread stalls
 */
public record Facts(
        List<Finding> findings,
        RunResult result,
        Run run,
        Evidence evidence,
        Optional<Abort> abort,
        Request test,
        Optional<String> level,
        List<Finding> fallbacks,
        boolean isRace) {

    /** The error code with which a store refuses a compare-and-set. */
    private static final String PRECONDITION_FAILED = Integer.toString(OpError.PRECONDITION_FAILED);

    /** The facts that hold, with their values. */
    private record Sheet(Map<String, Object> values) {

        void addIf(boolean holds, String fact) {
            if (holds) {
                values.put(fact, true);
            }
        }

        /** Adds the name of a constant as a fact, such as {@code not-sent} for {@code NOT_SENT}. */
        void add(Enum<?> fact) {
            values.put(Finding.nameOf(fact), true);
        }

        void add(String fact, Optional<?> value) {
            value.ifPresent(present -> values.put(fact, present));
        }
    }

    /** Returns what to try next, if the run has an error for which the table has a row. */
    public Optional<Advice> advice() {
        Optional<Finding> error = findings.stream().findFirst().filter(first -> first.severity() == Severity.ERROR);
        return error.flatMap(first -> Advice.on(first, collect(first)));
    }

    /** Returns the facts that hold, each with its value, or with {@code true} if it has none. */
    private Map<String, Object> collect(Finding error) {
        Sheet facts = new Sheet(new HashMap<>());
        addFactsOfTest(facts);
        facts.addIf(error.nodes().size() == 1, "one-node"); // the error names one node, perhaps of several
        facts.addIf(result.test().settings().nodes().size() == 1, "no-peers");
        if (result.test().has(TestOption.BULK_INPUT)) {
            addBulkReads(facts);
        }

        switch (error.detail()) {
            case ViolationDetail detail when detail.failedOp().isPresent() -> addFailedRequest(facts, detail);
            case ViolationDetail detail -> addWrongAnswerOrLimit(facts, error, detail);
            case NodeFailure failure -> addAbort(facts, failure);
            default -> addMishaps(facts);
        }
        failedOperation(error)
                .flatMap(failed -> OverdueRequest.of(failed, run))
                .ifPresent(overdue -> addWaitForPeer(facts, overdue));
        return facts.values;
    }

    private void addFactsOfTest(Sheet facts) {
        TestOptions options = test.options();
        facts.add("level", level);
        facts.addIf(level.isEmpty(), "plain-test");
        facts.add("workload", Optional.of(options.workload()));
        facts.addIf(test.program().usesHelper(), "helper");
        facts.addIf(result.upstream().isPresent(), "upstream");
        facts.addIf(killsNodes(options), "kills");

        // The parity check has found a problem that the program does not have in-process.
        facts.addIf(
                fallbacks.stream().anyMatch(note -> note.detail() == Detail.Plain.FAILS_ONLY_AS_PROCESS),
                "only-as-process");
    }

    private static boolean killsNodes(TestOptions options) {
        if (options.hasPlan()) {
            return options.plan().faults().stream().anyMatch(change -> change.fault().has(Property.LOSES_MEMORY));
        }
        return options.killsNodes();
    }

    /** Adds the first read of stdin that got several lines, and the first that ended inside a line. */
    private void addBulkReads(Sheet facts) {
        run.index.replay((nanos, event) -> {
            if (event instanceof Event.Log log) {
                BulkRead.fromLogLine(log.line()).ifPresent(read -> addBulkRead(facts, log.node(), nanos, read));
            }
        });
    }

    private static void addBulkRead(Sheet facts, String node, long nanos, BulkRead read) {
        String description = "%s, at %s s, %s".formatted(node, Times.exact(nanos), read.describe());
        facts.values.putIfAbsent("bulk-read", description);
        if (read.isSplit()) {
            facts.values.putIfAbsent("split-read", description);
        }
    }

    private void addAbort(Sheet facts, NodeFailure failure) {
        NodeError error = failure.mistake();
        boolean isUnanswered =
                error.type() == NodeError.Type.NO_ANSWER || error.type() == NodeError.Type.NO_ANSWER_AFTER_REQUEST;
        facts.addIf(isUnanswered && error.values().getFirst().equals("init"), "no-init");
        if (abort.orElseThrow() instanceof RunawayExplainer runaway) {
            facts.add(runaway.loop());
        }
    }

    /** Adds what went wrong in the steps of the trace, such as {@code dropped}. */
    private void addMishaps(Sheet facts) {
        for (Trace.Step step : evidence.trace().steps()) {
            step.flow().flatMap(Flow::mishap).ifPresent(facts::add);
        }
    }

    /** A request can fail for many reasons, so the mishaps in its trace do not count. Only its own retries do. */
    private void addFailedRequest(Sheet facts, ViolationDetail detail) {
        Op failed = detail.failedOp().orElseThrow();
        facts.addIf(Run.wasGivenUp(failed), "timed-out");
        facts.addIf(detail.refusedCommit().isPresent(), "refused-commit");

        // A compare-and-set was refused again and again, although no other operation competed with it.
        Optional<Retries> refusedCas = detail.retries().filter(retries -> retries.error().equals(PRECONDITION_FAILED));
        facts.addIf(refusedCas.isPresent() && refusedCas.get().rivals() == 0, "endless-cas");

        // Other operations kept getting the same error as this one's retries.
        Optional<Retries> contended = detail.retries().filter(tries -> tries.rivals() > 0 && !tries.error().isEmpty());
        facts.add("rivals", contended.map(tries -> Nouns.count(tries.rivals(), "other operation")));

        if (detail.violation().anomaly().equals(Stats.NEVER_SUCCEEDED)) {
            // Every request of the kind was made during a fault.
            facts.addIf(Starvation.isCausedByFaults(run.history, failed.f()), "starved");

            // The node has said that it does not support this kind of request, and gets the others right.
            boolean isOnlyFlaw = detail.areAnswersCorrect() && run.history.clientOps().anyMatch(Op::isOk);
            if (isOnlyFlaw && failed.error().isNotSupported()) {
                facts.add("unsupported", Optional.of(failed.f()));
            }
        }
    }

    private void addWrongAnswerOrLimit(Sheet facts, Finding error, ViolationDetail detail) {
        Violation violation = detail.violation();
        addMishaps(facts);
        detail.spread().flatMap(Spread::progress).ifPresent(facts::add);
        facts.add("unsent-from", evidence.trace().trail().flatMap(Trace.Trail::unsentFrom));
        facts.addIf(violation.operations().stream().allMatch(op -> op.f().equals("send")), "only-sends");
        facts.addIf(detail.isStaleRead(), "stale-read");
        facts.addIf(detail.needsOtherNodes(), "between-nodes");
        facts.addIf(detail.refusedCommit().isPresent(), "refused-commit");

        // In the quiet run, the value of an operation is the whole reply. Its type is a fact, such as read_ok.
        if (!violation.operations().isEmpty() && violation.operations().getLast().value() instanceof Map<?, ?> reply) {
            facts.addIf(String.valueOf(reply.get("type")).endsWith("_ok"), String.valueOf(reply.get("type")));
        }
        if (violation.anomaly().equals(Judge.LIMITS)) {
            boolean isTraffic = violation.values().contains(Judge.MSGS_PER_OP);
            facts.addIf(isTraffic, "msgs-per-op");
            facts.addIf(!isTraffic, "latency");
        } else {
            facts.addIf(isRace, "race");
            facts.addIf(error.nodes().stream().anyMatch(this::hasOverlappingRequests), "overlap");
        }
    }

    /** Whether a client's request has reached a node before that node replied to the previous one. */
    private boolean hasOverlappingRequests(String node) {
        List<LinkedMessage> served =
                run.index.messages().stream()
                        .filter(message -> message.dest().equals(node) && message.isClientRequest())
                        .filter(request -> request.operation().isPresent())
                        .filter(request -> request.arrival().isPresent() && request.reply().isPresent())
                        .sorted(Comparator.comparingLong(request -> request.arrival().orElseThrow().position()))
                        .toList();
        for (int i = 1; i < served.size(); i++) {
            Moment previousReply = served.get(i - 1).reply().orElseThrow().sent();
            if (served.get(i).arrival().orElseThrow().isBefore(previousReply)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the completion of the failed operation. After a timeout or a deadlock, a later finding has it. */
    private Optional<Op> failedOperation(Finding error) {
        boolean isCause = error.is(Code.UNCAUGHT_TIMEOUT) || error.is(Code.DEADLOCK);
        List<Finding> candidates = isCause ? findings : List.of(error);
        return candidates.stream()
                .flatMap(finding -> finding.detail(ViolationDetail.class).flatMap(ViolationDetail::failedOp).stream())
                .findFirst();
    }

    /** Adds the peer for which a request was waiting when it timed out, and the type of that request. */
    private void addWaitForPeer(Sheet facts, OverdueRequest overdue) {
        facts.addIf(overdue.request().type().equals("broadcast"), "overdue-broadcast");
        if (test.program().usesHelper()) {
            facts.add("awaited-peer", overdue.awaitedPeer(evidence.turns()));
        } else {
            facts.add("unconfirmed-peer", overdue.unconfirmedPeer());
        }
    }
}
