package bench.report.explain;

import module java.base;
import bench.base.text.Times;
import bench.check.Anomaly;
import bench.check.Anomaly.Trait;
import bench.check.Phrases;
import bench.check.Verdict;
import bench.check.Violation;
import bench.finding.Finding;
import bench.history.History;
import bench.history.Journal;
import bench.history.Op;
import bench.history.OpError;
import bench.history.format.Json;
import bench.report.explain.broadcast.LostValue;
import bench.report.explain.broadcast.SlowValueExplainer;
import bench.report.explain.counter.WrongTotal;
import bench.report.explain.kafka.SlowPollExplainer;
import bench.report.explain.kafka.UnseenExplainer;
import bench.report.explain.register.CasExplainer;
import bench.report.explain.register.FailedWriteExplainer;
import bench.report.explain.trace.Carriers;
import bench.report.explain.trace.Delivery;
import bench.report.explain.trace.ReorderingExplainer;
import bench.report.explain.trace.VersionTrace;
import bench.report.explain.txn.DivergedReplicasExplainer;
import bench.report.explain.txn.TxnAnomalyExplainer;
import bench.run.log.LogExcerpt;
import bench.run.result.Judge;

/** Explains what went wrong in a run, based on its history and its journal. */
public final class Stories {

    private static final Set<Integer> REFUSALS = Set.of(10, 12);

    private static final Comparator<Violation> CAUSES_FIRST =
            Comparator.comparingInt(violation -> Anomaly.named(violation.anomaly()).rank());

    private static final int MOST_LINES_OF_AN_EFFECT = 3;

    /** A run with at most this many operations has been shrunk, or nearly so: whatever nodes log in it may matter. */
    private static final int FEW_OPERATIONS = 10;

    private final String workload;
    public final Run run;

    /** @param events replays all events of the run to a journal, any number of times */
    public Stories(String workload, History history, Consumer<Journal> events) {
        this.workload = workload;
        this.run = new Run(history, events);
    }

    /**
     * A finding for each violation: first those of a node that hangs, then the others in the order of the
     * verdicts. That there is nothing to judge is told only alone.
     */
    public List<Finding> findings(Map<String, Verdict> verdicts) {
        List<Violation> violations = verdicts.values().stream()
                .flatMap(verdict -> verdict.violations().stream().sorted(CAUSES_FIRST)).toList();
        Set<String> found = violations.stream().map(Violation::anomaly).collect(Collectors.toSet());
        Set<Op> neverSucceeded = violations.stream().filter(violation -> violation.anomaly().equals("never-succeeded"))
                .flatMap(violation -> violation.operations().stream()).collect(Collectors.toSet());
        violations.stream().filter(TxnAnomalyExplainer::areIn).flatMap(Stories::versionsIn).forEach(run.copies::expect);
        List<Violation> explained = violations.stream().filter(violation -> !isToldBy(neverSucceeded, violation))
                .filter(violation -> found.size() == 1 || !violation.anomaly().equals(Violation.NOTHING_TO_JUDGE))
                .filter(violation -> Collections.disjoint(Anomaly.named(violation.anomaly()).causes(), found))
                .sorted(Comparator.comparing(violation -> !isHang(violation))).toList();
        Violation slowest = explained.reversed().stream().filter(Stories::isLatencyLimit).findFirst().orElse(null);
        return explained.stream().map(violation -> finding(violation).with("workload", verdicts.get("workload"))
                .with("first", violation == explained.getFirst()).with("slowest", violation == slowest)).toList();
    }

    private Finding finding(Violation violation) {
        List<Op> proof = violation.operations();
        Finding.Kind kind = followsFromStuckNode(violation) ? Finding.Kind.HANG : Finding.Kind.VIOLATION;
        return Finding.of(violation.anomaly(), kind, Finding.Severity.ERROR).with("violation", violation)
                .at(proof.stream().map(run::nodeOf).filter(Objects::nonNull).distinct().toList(),
                        proof.stream().mapToLong(Op::time).max())
                .provenBy(proof.stream().map(Op::index).toList(), violation.messages());
    }

    private boolean followsFromStuckNode(Violation violation) {
        if (isOfFailedRequests(violation)) {
            return run.wasStuck(violation.operations().getFirst());
        }
        return violation.anomaly().equals("unseen") && run.history.clientOps().anyMatch(Run::timedOut)
                && new UnseenExplainer(violation.operations().getFirst(), run).lastPoll().filter(run::wasStuck)
                        .isPresent();
    }

    /** Renders one of the {@link #findings}. */
    public Explanation explain(Finding finding) {
        Violation violation = finding.fact("violation", Violation.class).orElseThrow();
        Explanation story = tell(finding, violation);
        Optional<Verdict> verdict = finding.fact("workload", Verdict.class);
        story = finding.has("slowest") && run.isKnown && verdict.isPresent()
                ? SlowValueExplainer.explain(story, verdict.get(), run)
                : UnsupportedOpNote.in(story, violation, run.history);
        // Advice assumes that the node's code ran as written, and was heard. Otherwise only the broken rule is certain.
        return finding.has("caused") ? story.withHint(Hint.of(Anomaly.named(finding.code()).hint())) : story;
    }

    /** Whether the violation is that requests failed. Failed operations can also be part of a wrong order. */
    private static boolean isOfFailedRequests(Violation violation) {
        boolean isOfOrder = Trait.ORDERING.holdsFor(violation)
                || TxnAnomalyExplainer.areIn(violation) && Anomaly.named(violation.anomaly()).meaning() != null;
        return !isOfOrder && !violation.operations().isEmpty()
                && violation.operations().stream().allMatch(op -> op.error() != null);
    }

    private boolean isHang(Violation violation) {
        return isOfFailedRequests(violation) && run.hungSince(violation.operations().getFirst()).isPresent();
    }

    private static boolean isLatencyLimit(Violation violation) {
        return violation.anomaly().equals(Judge.LIMITS) && !violation.values().contains(Judge.MSGS_PER_OP);
    }

    /** All stories of transactions share one search through the journal, which must know what they will ask. */
    private static Stream<VersionTrace.Version> versionsIn(Violation violation) {
        return violation.anomaly().equals("diverged-replicas") ? DivergedReplicasExplainer.versionsIn(violation)
                : TxnAnomalyExplainer.versionsIn(violation);
    }

    /** An operation that failed every time is told once, also where a checker misses its result. */
    private static boolean isToldBy(Set<Op> neverSucceeded, Violation violation) {
        return !violation.anomaly().equals("never-succeeded") && !violation.operations().isEmpty()
                && neverSucceeded.containsAll(violation.operations());
    }

    /** All faults of a run with their times, one line each, such as {@code partition: n2 | n0 n1, 0 to 9.94 s}. */
    public List<String> faults() {
        return run.faults.lines(run.nodes());
    }

    /** The bytes that nodes and services sent each other, for each operation of a client. */
    public double bytesPerOperation() {
        return (double) run.bytesBetweenServers / Math.max(1, run.history.invocations().count());
    }

    /** Says what most messages were, if there were far too many for each operation. */
    public Optional<String> excess(double messagesPerOperation) {
        return Traffic.excess(messagesPerOperation, run::replay);
    }

    /** Tells no more than the most lines; the circumstances yield first, and never how much else is wrong. */
    private Explanation tell(Finding finding, Violation violation) {
        Explanation story = told(finding, violation);
        List<String> last = new ArrayList<>(violation.others().lines());
        if (finding.has("first") && !violation.anomaly().equals(Judge.LIMITS) && run.log.all().isEmpty()) {
            List<LogExcerpt.Line> errors = run.log.rest.errors();
            (errors.isEmpty() && story.finding().messages().isEmpty() ? logOfSmallRun() : errors)
                    .forEach(line -> last.add(quote(line)));
            story = story.with(story.finding().with("logged-errors",
                    errors.stream().map(LogExcerpt.Line::text).collect(Collectors.joining("\n"))));
        }
        return story.shortened(Explanation.MAX_LINES - last.size()).and(last);
    }

    private static String quote(LogExcerpt.Line line) {
        return "%s logged at %s%s: %s".formatted(line.node(), Times.seconds(line.nanos()),
                line.isRelated() ? "" : " (possibly unrelated)", Phrases.plain(line.text().strip()));
    }

    /** What nodes logged once clients had begun, if the run is small. */
    private List<LogExcerpt.Line> logOfSmallRun() {
        List<Op> begun = run.history.invocations().limit(FEW_OPERATIONS + 1).toList();
        return begun.isEmpty() || begun.size() > FEW_OPERATIONS ? List.of()
                : run.log.rest.since(begun.getFirst().time());
    }

    private Explanation told(Finding finding, Violation violation) {
        Hint hint = isPlaceholder(violation) ? Hint.named("placeholder")
                : Hint.of(Anomaly.named(violation.anomaly()).hint());
        Explanation usual = new Explanation(finding, Anomaly.named(violation.anomaly()).noun(),
                violation.proof().lines(run.clients()), hint).withValue(subject(violation));
        if (run.leftOver().isPresent() && !isPlaceholder(run.leftOver().get())
                && !isOfFailedRequests(violation) && !Trait.OWN_CAUSE.holdsFor(violation)) {
            Violation cause = run.leftOver().get();
            return usual.shortened(MOST_LINES_OF_AN_EFFECT).and(cause.proof().lines(run.clients()))
                    .withHint(Hint.of(Anomaly.named(cause.anomaly()).hint()));
        }
        Explanation story = run.isKnown ? withRun(usual, violation) : usual;
        boolean isExplained = !run.isKnown || !story.finding().messages().isEmpty();
        return isExplained ? story : withOrder(story, violation).and(circumstances(violation));
    }

    /** What all messages mention that matter, as a filter takes it; empty if there is nothing. */
    private static String subject(Violation violation) {
        Object value = violation.values().isEmpty() || Trait.NO_SUBJECT.holdsFor(violation)
                || isOfFailedRequests(violation) ? null : violation.values().getFirst();
        return value instanceof String text ? text : value instanceof Number ? Json.write(value) : "";
    }

    /** Whether a key read 0 or a text before anybody had written it: a slip of its own, which explains nothing else. */
    private static boolean isPlaceholder(Violation violation) {
        return violation.anomaly().equals("left-over")
                && (violation.values().getLast().equals(0L) || violation.values().getLast() instanceof String);
    }

    /** Adds which change overtook another one, if that explains the violation. */
    private Explanation withOrder(Explanation told, Violation violation) {
        return !Trait.ORDERING.holdsFor(violation) ? told : ReorderingExplainer.of(violation, run)
                .map(cause -> told.and(cause.lines()).withHint(Hint.named(cause.hint()))
                        .withMessages(cause.messages())).orElse(told);
    }

    /** Adds what the run tells beyond the words of the checker and of {@link Anomaly}, which are the usual ones. */
    private Explanation withRun(Explanation usual, Violation violation) {
        if (isOfFailedRequests(violation)) {
            Hint how = Hints.ofFailure(violation.operations().getFirst(), run, workload);
            boolean hasNoRemedy = how.is("own-error") || how.is("silence"); // then the broken rule says what to do
            return usual.withHint(hasNoRemedy ? how.and(usual.hint().stream().limit(1).toList()) : how);
        }
        return switch (violation.anomaly()) {
            case "lost" -> new LostValue(violation, run).tell(usual);
            case "wrong-total" -> new WrongTotal(violation, run).tell(usual);
            case "diverged-replicas" -> violation.values().isEmpty() ? usual
                    : new DivergedReplicasExplainer(violation, run).tell(withHintOfRun(usual, violation));
            case "not-linearizable" -> new FailedWriteExplainer(violation, run).tell(usual)
                    .or(() -> run.sharesOnly("lww-kv") ? Optional.empty() : CasExplainer.explain(usual, violation, run))
                    .orElseGet(() -> withHintOfRun(usual, violation));
            case Judge.LIMITS -> usual.and(Traffic.behind(violation, run));
            case "duplicate-id" -> repeatedId(usual, violation)
                    .withHint(Hints.ofId(violation.values().getFirst())
                            .or(() -> clockStepBefore(violation).map(_ -> Hint.named("clock-set-back")))
                            .orElse(usual.advice()));
            case "echo-mismatch" -> usual.and(strangeEcho(violation));
            case "unseen" -> SlowPollExplainer.in(run.history)
                    .map(line -> usual.and(List.of(line)).withHint(Hint.named("slow-polls")))
                    .orElseGet(() -> new UnseenExplainer(violation.operations().getFirst(), run)
                            .tell(usual, poll -> Hints.ofFailure(poll, run, workload)));
            default -> TxnAnomalyExplainer.areIn(violation)
                    ? new TxnAnomalyExplainer(violation, run).tell(withHintOfRun(usual, violation))
                    : withHintOfRun(usual, violation);
        };
    }

    private Explanation withHintOfRun(Explanation usual, Violation violation) {
        return hintOfRun(violation).map(Hint::named).map(usual::withHint).orElse(usual);
    }

    /** The name of a hint that fits this run better than the usual one. */
    private Optional<String> hintOfRun(Violation violation) {
        return Optional.ofNullable(switch (violation.anomaly()) {
            case "inconsistent-offsets" -> nodesOf("send", violation) > 1 ? "two-counts" : null;
            case "poll-skip", "int-poll-skip" -> hadIt(violation) ? "left-out" : null;
            case "diverged-replicas", "not-linearizable" -> run.sharesOnly("lww-kv") ? "two-replicas" : null;
            case "forgotten-key" -> hintOfForgottenKey(violation.operations().getFirst(),
                    violation.operations().getLast());
            default -> null;
        });
    }

    /** The name of the advice for a key that a later request did not find; null if none is proven. */
    private String hintOfForgottenKey(Op write, Op miss) {
        if (run.nodes().stream().anyMatch(node -> run.faults.kill(node, write.time(), miss.time()).isPresent())) {
            return "killed-key";
        }
        boolean isElsewhere = !Objects.equals(run.nodeOf(write), run.nodeOf(miss));
        return isElsewhere && !run.faults.hasKills() && run.usesNoService() ? "own-store" : null;
    }

    /** How many nodes handled the operations of this kind that prove a violation. */
    private long nodesOf(String f, Violation violation) {
        return violation.operations().stream().filter(op -> op.f().equals(f)).map(run::nodeOf).distinct().count();
    }

    /** Whether the node of a poll had acknowledged the skipped message before the poll began. */
    private boolean hadIt(Violation skip) {
        Op sent = skip.operations().stream().filter(op -> op.f().equals("send")).findFirst().orElseThrow();
        Op polled = skip.operations().stream().filter(op -> op.f().equals("poll")).toList().getLast();
        String node = run.nodeOf(sent);
        return sent.isOk() && sent.index() < run.history.invocationOf(polled).index()
                && node != null && node.equals(run.nodeOf(polled));
    }

    /** How an id could be given out twice: what happened to its node in between, or who told another node. */
    private Explanation repeatedId(Explanation usual, Violation violation) {
        List<Long> messages = new ArrayList<>();
        List<String> lines = new ArrayList<>();
        Op first = violation.operations().get(0);
        Op second = violation.operations().get(1);
        String node = run.nodeOf(first);
        if (Objects.equals(node, run.nodeOf(second))) {
            lines.add(run.faults.kill(node, first.time(), second.time())
                    .map(kill -> "In between " + kill.describe() + ".")
                    .orElse("In between %s was not restarted.".formatted(node)));
            clockStepBefore(violation).ifPresent(step -> lines.add("Meanwhile " + step.describe() + "."));
        } else {
            run.silence().ifPresent(lines::add);
        }
        Carriers carriers = new Carriers(run, violation.values().getFirst(), _ -> true);
        violation.operations().stream().limit(2).forEach(op -> carriers.to(run.nodeOf(op)).stream()
                .filter(Delivery::arrived).filter(carrier -> carrier.received() <= op.time())
                .max(Comparator.comparing(Delivery::received))
                .ifPresent(carrier -> {
                    lines.add("%s got it from %s, in a message of type %s at %s.".formatted(run.nodeOf(op),
                            carrier.src(), carrier.type(), Times.seconds(carrier.received())));
                    messages.add(carrier.id());
                }));
        return usual.and(lines).withMessages(messages);
    }

    /** How the wall clock was set back between the first two times that one node gave out an id. */
    private Optional<FaultHistory.PastClockStep> clockStepBefore(Violation repeatedId) {
        Op first = repeatedId.operations().get(0);
        Op second = repeatedId.operations().get(1);
        String node = run.nodeOf(first);
        return node == null || !node.equals(run.nodeOf(second)) ? Optional.empty()
                : run.faults.clockStep(List.of(node), first.time(), second.time());
    }

    /** To which other request an echo may belong that differs from what was sent. */
    private List<String> strangeEcho(Violation violation) {
        int index = violation.operations().getFirst().index();
        return run.history.invocations()
                .filter(other -> other.index() < index && other.value().equals(violation.values().getLast()))
                .max(Comparator.comparing(Op::index)).stream()
                .map(other -> "That is what %s had sent in another request."
                        .formatted(run.clients().at(other)))
                .toList();
    }

    /** What else happened between the operations that prove a violation: faults, and silence between nodes. */
    private List<String> circumstances(Violation violation) {
        if (Trait.EXPLAINS_FAULTS.holdsFor(violation) || violation.operations().isEmpty()
                || isRefusal(violation.operations().getFirst()) || isOfOneNode(violation)) {
            return List.of();
        }
        long from = violation.operations().stream().map(run.history::invocationOf)
                .mapToLong(Op::time).min().orElseThrow();
        long to = violation.operations().stream().mapToLong(Op::time).max().orElseThrow();
        List<String> lines = new ArrayList<>();
        if (!run.sharesNothing()) { // otherwise a partition takes nothing from them
            run.faults.cuts.stream().filter(past -> past.overlaps(from, to) && !past.cut().isEmpty())
                    .min(Comparator.comparingLong(FaultHistory.PastCut::fromNanos))
                    .ifPresent(past -> lines.add("Meanwhile the network was partitioned: %s, %s.".formatted(
                            past.cut().describe(run.nodes()), past.span())));
        }
        run.nodes().stream().flatMap(node -> run.faults.outages(node, from, to)).findFirst()
                .ifPresent(outage -> lines.add("Meanwhile " + outage.describe() + "."));
        run.faults.clockStep(run.nodes(), from, to).ifPresent(step -> lines.add("Meanwhile " + step.describe() + "."));
        boolean needsOthers = !isOfFailedRequests(violation) && !violation.anomaly().equals("echo-mismatch");
        if (needsOthers || !run.sharesNothing()) {
            run.silence().ifPresent(lines::add);
        }
        return lines;
    }

    /** Whether a node has no handler for the request, or no such key: the network has no part in that. */
    private boolean isRefusal(Op op) {
        return run.hasUncaught(op, Hints.KEY_DOES_NOT_EXIST)
                || op.error() instanceof OpError.Reply(int code, _) && REFUSALS.contains(code);
    }

    /** Whether transactions got in each other's way that succeeded on one node; the network has no part in that. */
    private boolean isOfOneNode(Violation violation) {
        return violation.operations().stream().allMatch(op -> op.f().equals("txn") && op.isOk())
                && violation.operations().stream().map(run::nodeOf).distinct().count() == 1;
    }
}
