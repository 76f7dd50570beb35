package bench.report;

import module java.base;
import bench.finding.Code;
import bench.finding.Detail;
import bench.finding.Finding;
import bench.finding.Finding.Kind;
import bench.finding.Finding.Severity;
import bench.history.Op;
import bench.history.OpError;
import bench.report.explain.RunExplainer;
import bench.report.explain.ViolationDetail;
import bench.run.result.RunResult;

/**
 * Decides which incidents of a checked run are reported, and which of them are errors.
 *
 * <p>An <em>incident</em> is a bug that the history does not show, such as a logged exception. It is at most a warning
 * by itself. But if the exception has ended a gossip timer, and a checker finds a lost value, it becomes an error.
 *
 * @param violations the findings of the checkers
 */
record IncidentGrader(RunResult run, RunExplainer explainer, List<Finding> violations) {

    /** Returns the findings of the incidents to report, in the same order. */
    List<Finding> grade(List<Incident> incidents) {
        Map<Finding, Finding> errorsByCause = run.reason().isValid() ? Map.of() : findCauses(incidents);

        List<Finding> reported = new ArrayList<>();
        for (Incident incident : incidents) {
            Finding finding = incident.finding();
            boolean matters = errorsByCause.containsKey(finding) || isAlwaysReported(finding);
            if (matters && !isQuotedByViolation(finding)) {
                reported.add(errorsByCause.getOrDefault(finding, finding));
            }
        }
        return reported;
    }

    /** Whether an incident is reported even if it causes no failure. A blocking sleep is allowed until it does. */
    static boolean isAlwaysReported(Finding incident) {
        return !incident.is(Code.BLOCKING_SLEEP);
    }

    /**
     * Maps the finding of each incident that has caused a violation to the error that replaces it. If an incident has
     * caused several violations, the first of them counts.
     */
    private Map<Finding, Finding> findCauses(List<Incident> incidents) {
        boolean hasLogTimes = run.upstream().isEmpty();
        Map<Finding, Finding> errorsByCause = new HashMap<>();
        for (Finding violation : violations) {
            CauseRanker ranker = new CauseRanker(explainer, hasLogTimes, violation);
            for (Incident cause : ranker.causesAmong(incidents)) {
                errorsByCause.putIfAbsent(cause.finding(), asError(cause, violation, ranker));
            }
        }
        return errorsByCause;
    }

    /** Returns a cause as an error. If it should show the trace of its violation, the error refers to the violation. */
    private static Finding asError(Incident cause, Finding violation, CauseRanker ranker) {
        Finding error = cause.finding().with(Severity.ERROR);
        if (violation.operations().isEmpty()) {
            return error; // the violation has no operations to trace
        }
        if (error.kind() == Kind.DEAF_NODE || ranker.hasLeftRequestUnanswered(cause)) {
            return error; // such an incident gets a trace of its own
        }
        return error.with(new Detail.CauseOf(violation));
    }

    /** Whether an incident is a malformed reply that ended an operation of a violation, whose text then quotes it. */
    private boolean isQuotedByViolation(Finding incident) {
        if (incident.kind() != Kind.PROTOCOL) {
            return false;
        }
        for (Finding violation : violations) {
            ViolationDetail detail = violation.detail(ViolationDetail.class).orElseThrow();
            for (Op op : detail.violation().operations()) {
                if (op.time() == Incident.beginNanos(incident) && op.error() instanceof OpError.Malformed) {
                    return true;
                }
            }
        }
        return false;
    }
}
