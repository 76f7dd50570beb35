package bench.report;

import module java.base;
import bench.check.Status;
import bench.finding.Code;
import bench.finding.Detail;
import bench.finding.Finding;
import bench.finding.Finding.Kind;
import bench.finding.Finding.Severity;
import bench.finding.NodeError;
import bench.history.Op;
import bench.report.explain.Run;
import bench.report.index.LinkedMessage;
import bench.run.log.Occurrence;
import bench.run.result.RunResult;
import bench.workload.Workload;

/**
 * Finds the incidents of a run: the bugs of its nodes that the history does not show.
 *
 * <p>There are three sources: errors in the nodes' logs, nodes that went deaf (they printed something after which
 * Maelstrom no longer reads their output), and messages that break the protocol. Where one bug shows in several ways,
 * only the most helpful finding is kept.
 *
 * @param run the journal of the run, and the errors in its logs
 */
record IncidentFinder(RunResult result, Run run) {

    /** Returns the incidents in the order of time. */
    List<Incident> find() {
        List<Incident> incidents =
                Stream.of(loggedErrors(), deafNodes(), protocolErrors()).flatMap(List::stream).toList();
        return mergeOverlongRpcs(incidents).stream()
                .sorted(Comparator.comparingLong(incident -> Incident.beginNanos(incident.finding())))
                .toList();
    }

    /** Returns the exceptions and the misuses of the helper that the nodes have logged. */
    private List<Incident> loggedErrors() {
        Map<Finding, List<Occurrence>> logged = new LinkedHashMap<>();
        run.log.occurrencesByFinding().forEach((error, occurrences) -> logged.put(withContext(error), occurrences));
        return logged.keySet().stream()
                .filter(error -> !isSleepReportedAsMisuse(error, logged.keySet()))
                .map(error -> new Incident(error, logged.get(error)))
                .toList();
    }

    /** Whether an error is a sleep that blocks the reply that it waits for, which is also logged as a misuse. */
    private static boolean isSleepReportedAsMisuse(Finding error, Set<Finding> logged) {
        return error.is(Code.BLOCKING_SLEEP)
                && logged.stream().anyMatch(other -> other.is(Code.MISUSE) && other.hasSameStackAs(error));
    }

    /** Returns one incident for each type of error that made nodes deaf. It names all nodes that made this error. */
    private List<Incident> deafNodes() {
        Map<NodeError.Type, Finding> byErrorType = new LinkedHashMap<>();
        for (Finding deafNode : result.findings(Kind.DEAF_NODE)) {
            NodeError error = deafNode.detail(Detail.Deafness.class).orElseThrow().mistake();
            byErrorType.merge(error.type(), deafNode, Finding::again);
        }
        return byErrorType.values().stream().map(Incident::withoutOccurrences).toList();
    }

    /**
     * Returns the violations of the protocol, except for missing replies. Whether a reply may be missing depends on
     * the faults, so the liveness checker decides that.
     */
    private List<Incident> protocolErrors() {
        return result.findings(Kind.PROTOCOL).stream()
                .filter(error -> !error.is(Code.MISSING_REPLY))
                .map(Incident::withoutOccurrences)
                .toList();
    }

    /** Keeps only the first overlong rpc, if there is any. It stands for all others, and for the late replies. */
    private List<Incident> mergeOverlongRpcs(List<Incident> incidents) {
        Optional<Incident> first = incidents.stream().filter(incident -> isOverlongRpc(incident.finding())).findFirst();
        if (first.isEmpty()) {
            return incidents;
        }
        return incidents.stream()
                .filter(incident -> incident == first.get() || !isSymptomOfOverlongRpc(incident.finding()))
                .toList();
    }

    private boolean isSymptomOfOverlongRpc(Finding finding) {
        return isOverlongRpc(finding) || finding.is(Code.LATE_REPLY);
    }

    /** Whether a finding is the uncaught timeout of an rpc that waited at least as long as a client does. */
    private boolean isOverlongRpc(Finding finding) {
        return finding.detail() instanceof Detail.Timeout(long millis)
                && millis >= result.test().newWorkload().timeoutMillis();
    }

    /** Returns a logged error with what only the test knows about it: the clients' timeout, the setup, and faults. */
    private Finding withContext(Finding logged) {
        Workload workload = result.test().newWorkload();
        Finding finding = logged;
        if (isOverlongRpc(logged)) {
            finding = finding.with("client-timeout", workload.timeoutMillis());
            finding = finding.with("better-timeout", workload.timeoutMillis() / 2);
        }

        // A stress run holds back the setup request, such as topology. The error may come from not having it yet.
        if (result.test().stress() && workload.setup().isPresent()) {
            String setupType = workload.setup().orElseThrow().path("type").asString();
            long setupNanos = firstRequestNanos(logged.nodes().getFirst(), setupType);
            if (setupNanos > Incident.beginNanos(logged)) {
                finding = finding.with("setup", setupType).with("setup-time", setupNanos);
            }
        }

        // During a fault, even the rpc of a correct node can time out. If the run fails, a timeout that the node has
        // printed may still be the cause, because its handler may have ended.
        boolean isHarmlessPrint = logged.detail() == Detail.Plain.PRINTED_TIMEOUT && result.ending() == Status.VALID;
        boolean isExcusedTimeout = (logged.is(Code.UNCAUGHT_TIMEOUT) || isHarmlessPrint) && hasFaults();
        return isExcusedTimeout ? finding.with(Severity.NOTE) : finding;
    }

    private boolean hasFaults() {
        return !result.history().ops().stream().allMatch(Op::isClient);
    }

    /** Returns when the node was first sent a client's request of this type, or 0 if it never was. */
    private long firstRequestNanos(String node, String type) {
        return run.index.messages().stream()
                .filter(message -> message.isClientRequest() && message.dest().equals(node))
                .filter(request -> request.type().equals(type))
                .mapToLong(LinkedMessage::nanos)
                .findFirst()
                .orElse(0);
    }
}
