package bench.search.swarm;

import module java.base;
import bench.check.Violation;
import bench.check.liveness.Coordination;
import bench.finding.Code;
import bench.finding.Detail;
import bench.finding.Finding;
import bench.finding.NodeError;
import bench.history.Event;
import bench.history.Journal;
import bench.history.OpError;
import bench.history.Thrown;
import bench.history.TimeoutMatcher;
import bench.run.RunRules;
import bench.run.TestOption;
import bench.run.TestOptions;
import bench.run.log.LoggedNodeErrors;
import bench.run.result.Advice;
import bench.run.result.RequirementChecker;
import bench.run.result.RunResult;

/**
 * Collects the warnings of a run that the bench makes of its own accord, and neither stores nor explains.
 *
 * <p>Every warning counts, unless the run's own faults or load explain it. The user has not asked for those, and even a
 * correct node fails requests under them.
 */
public final class WarningObserver implements Journal {

    private final TestOptions options;

    /** Whether the run has latencies or a load under which a correct node may fall seconds behind. */
    private final boolean isOverloaded;

    private final LoggedNodeErrors log = new LoggedNodeErrors(this::isExplained);
    private final Set<String> receiversOfErrors = new HashSet<>();
    private boolean hasHadFault;

    public WarningObserver(TestOptions options) {
        RunRules rules = options.rules();
        this.options = options;
        this.isOverloaded =
                rules.toleratesFailedRequests() || rules.mayOverloadNodes() || options.get(TestOption.CHAOS);
    }

    @Override
    public void record(long nanos, Event event) {
        switch (event) {
            case Event.Fault _, Event.Lost _ -> hasHadFault = true;
            case Event.Send send when send.header().isError() -> receiversOfErrors.add(send.dest());
            case Event.Log _ -> log.record(nanos, event);
            default -> {}
        }
    }

    /** Returns the warnings of the run, which has ended without failing. */
    public List<RunFinding> warningsOf(RunResult run) {
        List<Finding> warnings = new ArrayList<>();
        for (Finding logged : log.occurrencesByFinding().keySet()) {
            if (!logged.is(Code.BLOCKING_SLEEP)) { // such a sleep is allowed until it causes a failure
                warnings.add(logged);
            }
        }
        for (Finding noticed : run.findings()) {
            if (noticed.severity() != Finding.Severity.NOTE && !isExplained(noticed)) {
                warnings.add(noticed);
            }
        }
        run.advice()
                .forEach((name, verdict) -> {
                    for (Violation advice : verdict.violations()) {
                        boolean isExplained = !name.equals(RequirementChecker.REPLIES) && isExplained(advice);
                        boolean hasOwnFinding = advice.anomaly().equals(RequirementChecker.DEAF_NODE);
                        if (!isExplained && !hasOwnFinding) {
                            warnings.add(new Advice(advice).toWarning());
                        }
                    }
                });
        return warnings.stream().map(warning -> new RunFinding(warning, options)).toList();
    }

    // ---- what faults and load explain ----

    /** Whether an exception may be how a correct node gives up: after a timeout, a fault, or an error that it got. */
    private boolean isExplained(String node, Thrown thrown) {
        if (TimeoutMatcher.isProgrammingError(thrown)) {
            return false;
        }
        if (TimeoutMatcher.LENIENT.matches(thrown)) {
            return mayDelayReplies();
        }
        return hasHadFault || receiversOfErrors.contains(node);
    }

    /** A delay makes a reply late, and makes a node repeat a request, which is then answered twice. */
    private boolean isExplained(Finding finding) {
        if (finding.detail() instanceof Detail.Deafness(NodeError mistake, _)) {
            return mistake.type() == NodeError.Type.CLIENT_GAVE_UP && mayDelayReplies();
        }
        return finding.is(Code.SECOND_REPLY) && (hasHadFault || isOverloaded);
    }

    /** Whether load explains failed requests or lag. The checkers have already left out what faults explain. */
    private boolean isExplained(Violation advice) {
        if (isOverloaded) {
            return true;
        }
        // In the bursts of a stressed run, most requests conflict, and a node may run out of retries or of time.
        boolean hasConflicts = options.stress() && options.newWorkload().coordination() != Coordination.NONE;
        return hasConflicts && !isErrorOfHandler(advice);
    }

    private static boolean isErrorOfHandler(Violation advice) {
        return advice.operations().stream().anyMatch(op -> OpError.HANDLER_ERROR_CODES.stream().anyMatch(op::hasError));
    }

    private boolean mayDelayReplies() {
        return hasHadFault || isOverloaded || options.stress();
    }
}
