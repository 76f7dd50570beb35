package bench.report.finding;

import module java.base;
import bench.check.Anomaly;
import bench.check.Status;
import bench.check.Verdict;
import bench.node.NodeFailure;
import bench.report.explain.Hint;
import bench.report.explain.Stories;
import bench.report.explain.Story;
import bench.report.finding.Finding.Kind;
import bench.report.finding.Finding.Severity;
import bench.run.TestOptions;
import bench.run.result.Coverage;
import bench.run.result.Judge;
import bench.run.result.RequirementChecker;

/**
 * Makes the findings of one run, on any engine.
 *
 * @param incidents what nodes did wrong that no checker sees
 */
public record Diagnosis(TestOptions test, Stories stories, List<Incident> incidents) {

    /**
     * The findings of a run that came to its end.
     *
     * @param verdicts those that decide the run
     * @param advice   those that only warn
     */
    public Findings ofChecked(Map<String, Verdict> verdicts, Map<String, Verdict> advice) {
        List<Finding> all = new ArrayList<>();
        List<Stories.Explained> failures = stories.explain(verdicts);
        boolean isValid = Judge.overall(verdicts) == Status.VALID;
        for (Incident incident : inOrderOfTime()) {
            boolean leads = !isValid && failures.stream().anyMatch(each -> incident.mayHaveCaused(each.violation()));
            if (failures.stream().noneMatch(each -> incident.isQuotedBy(each.violation()))) {
                all.add(leads ? incident.finding().with(Severity.ERROR) : incident.finding());
            }
        }
        findings(failures, isValid ? Severity.WARNING : Severity.ERROR).forEach(all::add);
        findings(stories.explain(advice), Severity.WARNING)
                .map(each -> !isValid && each.kind() == Kind.HANG ? each.with(Severity.ERROR) : each).forEach(all::add);
        if (!test.hasPlan() && Judge.overall(verdicts) != Status.INVALID) {
            Coverage.gap(test, stories.run.history, verdicts).ifPresent(gap ->
                    all.add(Finding.of(Kind.UNTESTED, Severity.NOTE, "this run proves little, because " + gap)));
        }
        return new Findings(all);
    }

    /** The findings of a run that a node has broken. The explanation of that quotes the node's exceptions. */
    public Findings ofBroken(NodeFailure broken, Story breakdown) {
        return new Findings(inOrderOfTime().stream().map(Incident::finding)
                .filter(finding -> finding.kind() != Kind.EXCEPTION)
                .map(finding -> mayFollow(broken, finding) ? finding.with(Severity.ERROR) : finding).toList())
                .and(List.of(Finding.error(Kind.BREAKDOWN, breakdown)));
    }

    /** Any incident may leave init without a usable answer. A line that is no message may say why a node ended. */
    private static boolean mayFollow(NodeFailure broken, Finding incident) {
        return broken.kind() == NodeFailure.Kind.PROTOCOL
                || broken.kind() == NodeFailure.Kind.CRASH && incident.kind() == Kind.DEAF_NODE;
    }

    /** The first rpc that outlasted a client stands for all such calls, and for the late replies. */
    private List<Incident> inOrderOfTime() {
        Optional<Incident> slowRpc = incidents.stream()
                .filter(each -> each.isLate() && each.finding().kind().isCause()).findFirst();
        return incidents.stream().map(each -> each.isLate() ? slowRpc.orElse(each) : each).distinct()
                .sorted(Comparator.comparingLong(Incident::nanos)).toList();
    }

    /** A deaf node is among the incidents, with its reason. */
    private Stream<Finding> findings(List<Stories.Explained> violations, Severity severity) {
        return violations.stream().filter(each -> !each.violation().anomaly().equals(RequirementChecker.DEAF_NODE))
                .map(each -> new Finding(each.story().advice().is("locked") ? Kind.HANG : Kind.VIOLATION, severity,
                        Anomaly.named(each.violation().anomaly()).noun(), withoutMisleadingAdvice(each)));
    }

    /** Advice assumes that the node's code ran as written, and was heard. Otherwise only the broken rule is certain. */
    private Story withoutMisleadingAdvice(Stories.Explained each) {
        return incidents.stream().noneMatch(incident -> incident.mayHaveCaused(each.violation())) ? each.story()
                : each.story().withHint(Hint.of(Anomaly.named(each.violation().anomaly()).hint()));
    }
}
