package bench.report;

import module java.base;
import bench.check.Status;
import bench.finding.Code;
import bench.finding.Detail;
import bench.finding.Finding;
import bench.finding.Finding.Kind;
import bench.finding.Finding.Severity;
import bench.finding.Mistake;
import bench.history.Event;
import bench.history.OpError;
import bench.net.Header;
import bench.net.Message;
import bench.node.NodeFailure;
import bench.report.explain.RunExplainer;
import bench.report.explain.ViolationDetail;
import bench.run.result.FaultCoverage;
import bench.run.result.Judge;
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
        all.addAll(run.findings(Kind.CAVEAT));
        all.sort(Finding.BY_RANK);
        if (!all.isEmpty()) {
            all.set(0, explainer.checkForStaleRead(all.getFirst()));
        }
        if (run.upstream().isEmpty()) {
            run.test().newWorkload().upstreamCaveat(run.history()).ifPresent(all::add);
            // Upstream has no such runs, and its own may fail the node, too.
            if (!run.test().isQuietRun() && !run.test().allowsSlow()) {
                all.addAll(StricterCheck.notes(List.of(run.reason())));
            }
        } else if (run.ending().isJudged() && Status.of(run.upstream().get().results()) == Status.VALID) {
            all.replaceAll(each -> each.severity() == Severity.ERROR ? each.with(Severity.WARNING) : each);
        }
        return all;
    }

    private List<Finding> ofChecked() {
        List<Finding> all = new ArrayList<>();
        List<Finding> incidents = incidents();
        List<Finding> failures = explainer.findings(run.verdicts());
        boolean isValid = run.reason().isValid();
        for (Finding incident : incidents) {
            boolean leads = !isValid && failures.stream().anyMatch(failure -> mayHaveCaused(incident, failure));
            if (failures.stream().noneMatch(failure -> quotes(failure, incident))) {
                all.add(leads ? incident.with(Severity.ERROR) : incident);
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
        return all;
    }

    /**
     * Any incident may leave init without a usable answer, and a line that is no message may say why a node ended. The
     * explanation of the failure itself quotes the node's exceptions.
     */
    private List<Finding> ofBroken(NodeFailure broken) {
        List<Finding> all = new ArrayList<>();
        for (Finding incident : incidents()) {
            boolean leads = broken.kind() == NodeFailure.Kind.PROTOCOL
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
        List<Finding> all = new ArrayList<>(explainer.run.log.all().stream().map(this::inContext).toList());
        Map<Mistake.Type, Finding> deafByMistake = new LinkedHashMap<>();
        run.findings(Kind.DEAF_NODE).forEach(deaf -> deafByMistake.merge(
                deaf.detail(Detail.Deafness.class).orElseThrow().mistake().type(), deaf, Finding::again));
        all.addAll(deafByMistake.values());
        all.addAll(run.findings(Kind.PROTOCOL));
        all.removeIf(each -> each.is(Code.MISSING_REPLY));
        // The first rpc that outlasted a client stands for all such calls, and for the late replies.
        all.stream().filter(this::outlastedClient).findFirst().ifPresent(first ->
                all.removeIf(each -> each != first && (outlastedClient(each) || each.is(Code.LATE_REPLY))));
        all.sort(Comparator.comparingLong(Diagnosis::since));
        return all;
    }

    /** Adds to a logged mistake what the test tells about it. During a fault, a timeout can be correct. */
    private Finding inContext(Finding logged) {
        Workload workload = run.test().newWorkload();
        Finding finding = logged;
        if (outlastedClient(logged)) {
            finding = finding.with("client-timeout", workload.timeoutMillis())
                    .with("better-timeout", workload.timeoutMillis() / 2);
        }
        if (run.test().stress() && workload.setup() != null) { // stress holds back a request such as topology
            String type = workload.setup().path("type").asString();
            long sent = firstRequestNanos(logged.nodes().getFirst(), type);
            finding = sent > since(logged) ? finding.with("setup", type).with("setup-time", sent) : finding;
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
            if (found.isEmpty() && event instanceof Event.Send send && Message.isClient(send.src())
                    && send.dest().equals(node) && Header.of(send.body()).type().equals(type)) {
                found.add(nanos);
            }
        });
        return found.isEmpty() ? 0 : found.getFirst();
    }

    /** A misuse of the helper is in the code from the start. */
    private static long since(Finding incident) {
        return incident.kind() == Kind.MISUSE ? 0 : incident.nanos().orElseThrow();
    }

    /**
     * Whether an incident has stopped work that the proof of a violation depends on: the request that failed, or the
     * node's part in passing a value on. An exceeded limit follows from no single event.
     */
    private static boolean mayHaveCaused(Finding incident, Finding violation) {
        ViolationDetail detail = violation.detail(ViolationDetail.class).orElseThrow();
        boolean stopsNode = incident.kind() == Kind.DEAF_NODE || incident.detail() == Detail.Plain.ENDED_THREAD;
        return incident.kind().isCause() && incident.severity() != Severity.NOTE
                && !violation.code().equals(Judge.LIMITS)
                && since(incident) <= violation.nanos().orElse(Long.MAX_VALUE)
                && (detail.failed().isPresent() || detail.violation().operations().isEmpty()
                        || stopsNode && detail.needsOthers());
    }

    /** Whether an incident is the malformed reply that ended one of a violation's operations. */
    private static boolean quotes(Finding violation, Finding incident) {
        return incident.kind() == Kind.PROTOCOL && violation.detail(ViolationDetail.class).orElseThrow()
                .violation().operations().stream()
                .anyMatch(op -> op.time() == since(incident) && op.error() instanceof OpError.Malformed);
    }
}
