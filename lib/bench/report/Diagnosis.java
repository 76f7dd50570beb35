package bench.report;

import module java.base;
import bench.check.Status;
import bench.finding.Code;
import bench.finding.Detail;
import bench.finding.Finding;
import bench.finding.Finding.Kind;
import bench.finding.Finding.Severity;
import bench.finding.NodeError;
import bench.history.Event;
import bench.history.OpError;
import bench.net.Header;
import bench.net.Message;
import bench.node.NodeFailure;
import bench.report.explain.RunExplainer;
import bench.report.explain.ViolationDetail;
import bench.rules.Rule;
import bench.run.log.Occurrence;
import bench.run.result.FaultCoverage;
import bench.run.result.RunResult;
import bench.run.result.StricterCheck;
import bench.workload.Workload;

/** Collects the findings of one run, on any engine, and decides how serious each is. It reads no sentence. */
record Diagnosis(RunResult run, RunExplainer explainer) {

    List<Finding> findings() {
        List<Finding> all = new ArrayList<>(run.findings(Kind.BREAKDOWN));
        if (run.failure().isPresent()) {
            all.addAll(ofBroken(run.failure().get()));
        } else if (!run.verdicts().isEmpty()) {
            all.addAll(ofChecked());
        } else if (run.ending() == Status.BROKEN) { // upstream Maelstrom has left only logs
            incidents().forEach(incident -> all.add(incident.with(Severity.ERROR)));
        }
        all.addAll(run.findings(Kind.EXCEPTION));
        all.addAll(run.findings(Kind.CAVEAT));
        all.removeIf(each -> each.is(Code.NOTHING_LOST) && run.ending().isFailure()); // it only weakens a pass
        all.sort(Finding.BY_RANK);
        if (!all.isEmpty()) {
            all.set(0, explainer.checkForStaleRead(all.getFirst()));
        }
        if (run.upstream().isEmpty()) {
            run.test().newWorkload().checkers().upstreamCaveat().apply(run.history()).ifPresent(all::add);
            // Upstream has no such runs, and its own may fail the node, too.
            if (!run.test().isQuietRun() && !run.test().follows(Rule.TOLERATE_LAG)) {
                all.addAll(StricterCheck.notes(run));
            }
        } else if (run.ending().isJudged() && Status.of(run.upstream().get().results()) == Status.VALID) {
            all.replaceAll(each -> each.severity() == Severity.ERROR ? each.with(Severity.WARNING) : each);
        }
        if (!all.isEmpty()) {
            BeyondFlyIo.ofFailure(run, all.getFirst()).ifPresent(all::add);
        }
        return all;
    }

    private List<Finding> ofChecked() {
        List<Finding> all = new ArrayList<>();
        List<Incident> incidents = allIncidents();
        List<Finding> failures = explainer.findings(run.verdicts());
        boolean isValid = run.reason().isValid();
        Map<Finding, Finding> causes = isValid ? Map.of() : causes(incidents, failures);
        for (Finding incident : incidents.stream().map(Incident::finding).toList()) {
            if ((causes.containsKey(incident) || isWrongByItself(incident))
                    && failures.stream().noneMatch(failure -> quotes(failure, incident))) {
                all.add(causes.getOrDefault(incident, incident));
            }
        }
        for (Finding each : Stream.concat(failures.stream(), explainer.findings(run.advice()).stream()).toList()) {
            boolean isError = !isValid && (failures.contains(each) || each.kind() == Kind.HANG);
            if (!each.is(Code.DEAF_NODE)) { // that is among the incidents, with its reason
                all.add(each.with(isError ? Severity.ERROR : Severity.WARNING));
            }
        }
        if (!run.test().hasPlan() && !run.test().isQuietRun() && run.reason().ending() != Status.INVALID) {
            FaultCoverage.gap(run.test(), run.history(), run.verdicts()).ifPresent(all::add);
        }
        FaultCoverage.idleSlowdown(run).ifPresent(all::add);
        return all;
    }

    /**
     * For each incident that a failure depends on, the error that it becomes. One that has ended a request, or made a
     * node deaf, has a trace of its own. The others get that of the failure.
     */
    private Map<Finding, Finding> causes(List<Incident> incidents, List<Finding> failures) {
        Map<Finding, Finding> errors = new HashMap<>();
        for (Finding failure : failures) {
            CauseRanker ranker = new CauseRanker(explainer, run.upstream().isEmpty(), failure);
            for (Incident cause : ranker.causesAmong(incidents)) {
                Finding error = cause.finding().with(Severity.ERROR);
                boolean hasOwnTrace =
                        failure.operations().isEmpty() || error.kind() == Kind.DEAF_NODE || ranker.hasCostReply(cause);
                errors.putIfAbsent(cause.finding(), hasOwnTrace ? error : error.with(new Detail.CauseOf(failure)));
            }
        }
        return errors;
    }

    /** A node may sleep as long as no failure follows from it. */
    private static boolean isWrongByItself(Finding incident) {
        return !incident.is(Code.BLOCKING_SLEEP);
    }

    /**
     * Any incident may leave init without a usable answer, and a line that is no message may say why a node ended. The
     * explanation of the failure itself quotes the node's exceptions.
     */
    private List<Finding> ofBroken(NodeFailure broken) {
        List<Finding> all = new ArrayList<>();
        for (Finding incident : incidents()) {
            boolean leads =
                    broken.kind() == NodeFailure.Kind.PROTOCOL
                            || broken.kind() == NodeFailure.Kind.CRASH && incident.kind() == Kind.DEAF_NODE;
            if (incident.kind() != Kind.EXCEPTION) {
                all.add(leads ? incident.with(Severity.ERROR) : incident);
            }
        }
        all.add(broken.toFinding());
        return all;
    }

    /**
     * What nodes did wrong that the history does not show, in the order of time. Whether a reply may be missing depends
     * on the faults, so that is left to the liveness checker.
     */
    List<Finding> incidents() {
        return allIncidents().stream().map(Incident::finding).filter(Diagnosis::isWrongByItself).toList();
    }

    private List<Incident> allIncidents() {
        Map<Finding, List<Occurrence>> logged = new LinkedHashMap<>();
        explainer.run.log.withOccurrences().forEach((mistake, times) -> logged.put(inContext(mistake), times));
        List<Finding> all = new ArrayList<>(logged.keySet());
        // A sleep that blocks the reply that it waits for is told as that misuse.
        all.removeIf(each ->
                each.is(Code.BLOCKING_SLEEP)
                        && logged.keySet().stream().anyMatch(other -> other.is(Code.MISUSE) && other.hasStackOf(each)));
        Map<NodeError.Type, Finding> deafByMistake = new LinkedHashMap<>();
        run.findings(Kind.DEAF_NODE)
                .forEach(deaf ->
                        deafByMistake.merge(
                                deaf.detail(Detail.Deafness.class).orElseThrow().mistake().type(),
                                deaf,
                                Finding::again));
        all.addAll(deafByMistake.values());
        all.addAll(run.findings(Kind.PROTOCOL));
        all.removeIf(each -> each.is(Code.MISSING_REPLY));
        // The first rpc that outlasted a client stands for all such calls, and for the late replies.
        all.stream()
                .filter(this::outlastedClient)
                .findFirst()
                .ifPresent(first ->
                        all.removeIf(each -> each != first && (outlastedClient(each) || each.is(Code.LATE_REPLY))));
        all.sort(Comparator.comparingLong(Incident::since));
        return all.stream().map(each -> new Incident(each, logged.getOrDefault(each, List.of()))).toList();
    }

    /** Adds to a logged mistake what the test tells about it. During a fault, a timeout can be correct. */
    private Finding inContext(Finding logged) {
        Workload workload = run.test().newWorkload();
        Finding finding = logged;
        if (outlastedClient(logged)) {
            finding =
                    finding.with("client-timeout", workload.timeoutMillis())
                            .with("better-timeout", workload.timeoutMillis() / 2);
        }
        if (run.test().stress() && workload.setup().isPresent()) { // stress holds back a request such as topology
            String type = workload.setup().orElseThrow().path("type").asString();
            long sent = firstRequestNanos(logged.nodes().getFirst(), type);
            finding = sent > Incident.since(logged) ? finding.with("setup", type).with("setup-time", sent) : finding;
        }
        boolean hasFaults = run.history().ops().stream().anyMatch(op -> !op.isClient());
        return logged.is(Code.UNCAUGHT_TIMEOUT) && hasFaults ? finding.with(Severity.NOTE) : finding;
    }

    private boolean outlastedClient(Finding incident) {
        return incident.detail() instanceof Detail.Timeout(long millis)
                && millis >= run.test().newWorkload().timeoutMillis();
    }

    /** 0 if there was none. */
    private long firstRequestNanos(String node, String type) {
        List<Long> found = new ArrayList<>();
        explainer.run.replay((nanos, event) -> {
            if (found.isEmpty()
                    && event instanceof Event.Send send
                    && Message.isClient(send.src())
                    && send.dest().equals(node)
                    && Header.of(send.body()).type().equals(type)) {
                found.add(nanos);
            }
        });
        return found.isEmpty() ? 0 : found.getFirst();
    }

    /** Whether an incident is the malformed reply that ended one of a violation's operations. */
    private static boolean quotes(Finding violation, Finding incident) {
        return incident.kind() == Kind.PROTOCOL
                && violation.detail(ViolationDetail.class).orElseThrow().violation().operations().stream()
                        .anyMatch(
                                op -> op.time() == Incident.since(incident) && op.error() instanceof OpError.Malformed);
    }
}
