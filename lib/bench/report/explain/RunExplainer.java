package bench.report.explain;

import module java.base;
import bench.base.text.Times;
import bench.check.Anomaly;
import bench.check.Phrases;
import bench.check.Requirement;
import bench.check.Verdict;
import bench.check.Violation;
import bench.check.liveness.Recovery;
import bench.finding.Detail;
import bench.finding.Finding;
import bench.history.Event;
import bench.history.Op;
import bench.history.OpError;
import bench.history.format.Json;
import bench.report.cost.Profile;
import bench.report.cost.Sample;
import bench.report.explain.log.CrashExplainer;
import bench.report.explain.trace.Crash;
import bench.report.explain.trace.RaftTables;
import bench.report.explain.trace.Replay;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.Tracer;
import bench.run.result.Judge;

/** Explains the findings of a run with the checker's proof, a trace, and facts from the journal. It never guesses. */
public final class RunExplainer {

    private static final Comparator<Violation> CAUSES_FIRST =
            Comparator.comparingInt(violation -> Anomaly.named(violation.anomaly()).rank());

    private static final int FEW_ATTEMPTS = 5;

    public final Run run;

    /** By the code and the proof of a finding. Making one takes a pass over the journal. */
    private final Map<List<Object>, Tracer> tracers = new HashMap<>();

    /** The nodes whose state in Raft's terms a trace shows. None without {@code --invariants raft}. */
    private final List<String> raftNodes;

    public RunExplainer(Run run) {
        this(run, List.of());
    }

    public RunExplainer(Run run, List<String> raftNodes) {
        this.run = run;
        this.raftNodes = raftNodes;
    }

    /**
     * A finding for each violation: first those of a node that hangs, then the others in the order of the
     * verdicts. That there is nothing to judge is told only alone.
     */
    public List<Finding> findings(Map<String, Verdict> verdicts) {
        List<Violation> violations =
                verdicts.values().stream()
                        .flatMap(verdict -> verdict.violations().stream().sorted(CAUSES_FIRST))
                        .toList();
        Set<String> found = violations.stream().map(Violation::anomaly).collect(Collectors.toSet());
        Set<Op> neverSucceeded =
                violations.stream()
                        .filter(violation -> violation.anomaly().equals("never-succeeded"))
                        .flatMap(violation -> violation.operations().stream())
                        .collect(Collectors.toSet());
        boolean isStuck = violations.stream().anyMatch(Recovery::isFailedBy);
        Set<List<Object>> proofs = new HashSet<>(); // two checkers may find the same
        List<Violation> explained =
                violations.stream()
                        .filter(violation -> !isToldBy(neverSucceeded, violation))
                        .filter(violation ->
                                violation.operations().isEmpty()
                                        || proofs.add(List.of(violation.anomaly(), violation.operations())))
                        .filter(violation ->
                                found.size() == 1 || !violation.anomaly().equals(Violation.NOTHING_TO_JUDGE))
                        .filter(violation -> Collections.disjoint(Anomaly.named(violation.anomaly()).causes(), found))
                        .sorted(Comparator.comparingInt(violation -> rank(violation, isStuck)))
                        .toList();
        Violation slowest = explained.stream().filter(RunExplainer::isLatencyLimit).findFirst().orElse(null);
        Optional<Verdict> workload = Optional.ofNullable(verdicts.get("workload"));
        boolean isUnsafe =
                verdicts.get(Requirement.SAFETY.toString()) instanceof Verdict safety && !safety.violations().isEmpty();
        // What the workload's checker accepts must not be called correct beside a violation of safety.
        return explained.stream()
                .map(violation ->
                        finding(
                                violation,
                                isUnsafe && violation != slowest ? Optional.empty() : workload,
                                violation == slowest))
                .toList();
    }

    private Finding finding(Violation violation, Optional<Verdict> workload, boolean isSlowest) {
        List<Op> proof = new ArrayList<>(violation.operations());
        if (Set.of("unseen", "lost-write").contains(violation.anomaly()) && proof.getFirst().isOk()) {
            MissedPoll.find(proof.getFirst(), run).ifPresent(proof::add);
        }
        Optional<Op> failed = proof.stream().reduce((_, last) -> last).filter(op -> op.error() != null);
        Optional<Retries> retries = failed.flatMap(end -> Retries.before(end, run));
        Finding.Kind kind = failed.filter(run::wasStuck).isPresent() ? Finding.Kind.HANG : Finding.Kind.VIOLATION;
        List<String> nodes = proof.stream().map(run::nodeOf).filter(Objects::nonNull).distinct().toList();
        boolean needsOthers =
                !proof.isEmpty()
                        && run.nodes().size() > 1
                        && (nodes.size() > 1 || proof.getLast().isFinal() || violation.showsAtEnd());
        return Finding.of(violation.anomaly(), kind, Finding.Severity.ERROR)
                .with(new ViolationDetail(violation, failed, retries, needsOthers, workload, isSlowest, false))
                .at(nodes, proof.stream().mapToLong(Op::time).max())
                .provenBy(proof.stream().map(Op::index).toList(), violation.messages());
    }

    /** Marks a wrong total that stale reads of a store account for. That takes a pass over the journal. */
    public Finding checkForStaleRead(Finding finding) {
        if (!(finding.detail() instanceof ViolationDetail detail) || !finding.code().equals("wrong-total")) {
            return finding;
        }
        List<Object> readAndDue = detail.violation().values();
        boolean isStale =
                readAndDue.getLast().equals((Long) readAndDue.getFirst() + Tracer.staleShortfall(run, finding));
        return isStale ? finding.with(detail.asStaleRead()) : finding;
    }

    /**
     * Renders one of the {@link #findings}.
     *
     * @param getsTrace whether a trace will show its operations
     */
    public Explanation explain(Finding finding, boolean getsTrace) {
        ViolationDetail detail = finding.detail(ViolationDetail.class).orElseThrow();
        Violation violation = detail.violation();
        Anomaly anomaly = Anomaly.named(violation.anomaly());
        Explanation proof =
                new Explanation(
                        finding,
                        anomaly.noun(),
                        violation.proof().lines(run.clients(getsTrace && run.isKnown, Map.of())),
                        anomaly.hint());
        return UnsupportedOpNote.in(run.isKnown ? withFacts(proof, detail) : proof, detail, run.history)
                .and(violation.others().lines());
    }

    private Explanation withFacts(Explanation proof, ViolationDetail detail) {
        Violation violation = detail.violation();
        Finding finding = proof.finding();
        List<String> facts = new ArrayList<>();
        if (violation.anomaly().equals(Judge.LIMITS) && !isLatencyLimit(violation)) {
            mostFrequentType().ifPresent(facts::add);
        }
        if (Recovery.isFailedBy(violation)) { // how the request first failed may have been lawful
            detail.failed().flatMap(this::deafness).or(run::finalSilence).ifPresent(facts::add);
        } else {
            detail.retries().map(Retries::sentences).ifPresent(facts::addAll);
            detail.failed().flatMap(this::whyNoReply).ifPresent(facts::add);
            detail.failed().flatMap(this::missingCode).ifPresent(facts::add);
        }
        if (detail.failed().isEmpty() && !finding.operations().isEmpty()) {
            run.silence().filter(_ -> detail.needsOthers()).ifPresent(facts::add);
            run.leftOver()
                    .filter(_ -> !violation.anomaly().equals("left-over"))
                    .ifPresent(value -> facts.add(value.proof().lines(run.clients(false, Map.of())).getFirst()));
        }
        Explanation explained = proof.and(facts);
        if (detail.isSlowest()) {
            return ValueRoute.ofSlow(explained, violation, run);
        }
        return violation.anomaly().equals("lost") ? ValueRoute.ofLost(explained, violation, run) : explained;
    }

    /** For those who see only the findings, and not the profile. */
    private Optional<String> mostFrequentType() {
        Profile profile = run.profiler().profile(Sample.NONE);
        return profile.messages().stream()
                .findFirst()
                .map(row ->
                        "%d %% of them have the type %s."
                                .formatted(100 * row.count() / profile.messageCount(), Phrases.plain(row.type())));
    }

    /** What the journal shows about a request that has timed out, beyond its steps. */
    private Optional<String> whyNoReply(Op end) {
        if (!Run.timedOut(end)) {
            return Optional.empty();
        }
        String node = run.nodeOf(end);
        return deafness(end)
                .or(() ->
                        run.droppedReply(end)
                                .map(age ->
                                        "The helper dropped the reply, because the request was "
                                                + Times.seconds(age.toNanos())
                                                + " old."))
                .or(() -> strayReply(run.exchange(end)))
                .or(() ->
                        run.hungSince(end).stream()
                                .mapToObj(nanos -> node + " last replied to a client at " + Times.seconds(nanos) + ".")
                                .findFirst());
    }

    private Optional<String> deafness(Op end) {
        return run.deafness(end).map("Maelstrom had stopped reading the node's output by then, because %s."::formatted);
    }

    /** A history has one code for all errors that Maelstrom does not know, so only the journal tells. */
    private Optional<String> missingCode(Op end) {
        if (!(end.error() instanceof OpError.Reply(int code, _)) || code != OpError.UNKNOWN_CODE) {
            return Optional.empty();
        }
        return run.errorReply(end)
                .filter(body -> !(body.get("code") instanceof Long))
                .map(body ->
                        "The reply was %s, but an error needs a whole number in \"code\"."
                                .formatted(Phrases.brief(body)));
    }

    private static Optional<String> strayReply(List<Event.Send> exchange) {
        return exchange.stream()
                .skip(1)
                .findFirst()
                .map(reply ->
                        "%s sent its client %s, but in_reply_to must be %s."
                                .formatted(
                                        reply.src(),
                                        Phrases.plain(reply.body()),
                                        Json.tree(exchange.getFirst().body()).path("msg_id")));
    }

    /** Adds the steps that led to a finding of any kind. */
    public Explanation trace(Explanation explanation) {
        Finding finding = explanation.finding();
        Explanation traced = withNamesOfTrace(explanation.with(trace(finding, Replay.NONE)), explanation.trace());
        return finding.detail() instanceof ViolationDetail detail && detail.isStaleRead()
                ? traced.and(List.of("The key-value service returned stale data, which accounts for the difference."))
                : traced;
    }

    /** Lets the sentences of a proof call clients what its trace calls them, and no longer what an earlier one did. */
    public Explanation withNamesOfTrace(Explanation traced, Trace earlier) {
        if (!(traced.finding().detail() instanceof ViolationDetail detail) || traced.trace().steps().isEmpty()) {
            return traced;
        }
        List<String> before = detail.violation().proof().lines(run.clients(true, earlier.clients()));
        List<String> after = detail.violation().proof().lines(run.clients(true, traced.trace().clients()));
        return traced.withText(
                IntStream.range(0, traced.text().size())
                        .mapToObj(i ->
                                i < before.size() && before.get(i).equals(traced.text().get(i))
                                        ? after.get(i)
                                        : traced.text().get(i))
                        .toList());
    }

    /** The steps that led to a finding, with what a replay of the run has recorded. */
    public Trace trace(Finding finding, Replay replay) {
        return trace(finding, replay, CrashExplainer.crashOf(finding, run));
    }

    private Trace trace(Finding finding, Replay replay, Optional<Crash> crash) {
        if (finding.detail() instanceof Detail.CauseOf(Finding violation)) {
            // Its explanation adds messages to the proof.
            return trace(explain(violation, true).finding(), replay, crash);
        }
        Trace trace =
                tracers.computeIfAbsent(
                                List.of(finding.code(), finding.operations(), finding.messages()),
                                _ -> new Tracer(run, finding))
                        .trace(replay, crash);
        return raftNodes.isEmpty() ? trace : RaftTables.addTo(trace, run, raftNodes);
    }

    /**
     * A violation that names no operation or message has no trace, and comes last. In a shrunk run, a kind of request
     * may never succeed only because it was tried once. If a node is stuck, the recovery phase shows that best.
     */
    private int rank(Violation violation, boolean isStuck) {
        if (violation.operations().isEmpty()) {
            return violation.messages().isEmpty() && violation.moment().isEmpty() ? 3 : 1;
        } else if (isStuck && violation.anomaly().equals("never-succeeded")) {
            return 2;
        } else if (run.hungSince(violation.operations().getFirst()).isPresent()) {
            return 0;
        }
        boolean isWeak =
                violation.anomaly().equals("never-succeeded")
                        && run.history.invocations().filter(op -> violation.values().contains(op.f())).count()
                                < FEW_ATTEMPTS;
        return isWeak ? 2 : 1;
    }

    private static boolean isLatencyLimit(Violation violation) {
        return violation.anomaly().equals(Judge.LIMITS) && !violation.values().contains(Judge.MSGS_PER_OP);
    }

    /** An operation that failed every time is told once, also where a checker misses its result. */
    private static boolean isToldBy(Set<Op> neverSucceeded, Violation violation) {
        return !violation.anomaly().equals("never-succeeded")
                && !violation.operations().isEmpty()
                && neverSucceeded.containsAll(violation.operations())
                && !Recovery.isFailedBy(violation);
    }

    /** All faults of a run with their times, one line each, such as {@code partition: n2 | n0 n1, 0 to 9.94 s}. */
    public List<String> faults() {
        return run.faults.lines(run.nodes());
    }
}
