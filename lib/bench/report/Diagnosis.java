package bench.report;

import module java.base;
import bench.check.Status;
import bench.finding.Code;
import bench.finding.Finding;
import bench.finding.Finding.Kind;
import bench.finding.Finding.Severity;
import bench.node.NodeFailure;
import bench.report.explain.RunExplainer;
import bench.run.result.FaultCoverage;
import bench.run.result.RunResult;
import bench.run.result.StricterCheck;

/**
 * Collects the findings of one run, on any engine, and decides how serious each is.
 *
 * <p>Most findings are violations or incidents. A <em>violation</em> is what a checker objects to, such as a lost
 * value. An <em>incident</em> is a bug that the history does not show, such as a logged exception. An incident is at
 * most a warning by itself, but becomes an error if it has caused a violation. It then ranks before that violation, so
 * that the user reads the cause first.
 *
 * <p>All decisions read the data of a finding, and never its sentences.
 */
record Diagnosis(RunResult run, RunExplainer explainer) {

    /** Returns all findings, the most important first. Notes on how upstream's checks differ from ours come last. */
    List<Finding> collectFindings() {
        List<Finding> ranked = markFirstIfStaleRead(rankedFindings());
        List<Finding> graded = isAcceptedByUpstream() ? errorsAsWarnings(ranked) : ranked;
        return concat(graded, notesOnUpstream(), noteOnFlyIo(graded));
    }

    /** Returns only the incidents, in the order of time, without those that are harmless by themselves. */
    List<Finding> collectIncidents() {
        return findIncidents().stream().map(Incident::finding).filter(IncidentGrader::isAlwaysReported).toList();
    }

    private List<Incident> findIncidents() {
        return new IncidentFinder(run, explainer.run).find();
    }

    /** Returns the findings of all sources by rank. Those of equal rank keep the order in which they are collected. */
    private List<Finding> rankedFindings() {
        List<Finding> breakdowns = run.findings(Kind.BREAKDOWN);
        List<Finding> exceptions = run.findings(Kind.EXCEPTION);
        List<Finding> caveats = run.findings(Kind.CAVEAT).stream().filter(this::isRelevantCaveat).toList();

        List<Finding> collected = concat(breakdowns, findingsOfEnding(), exceptions, caveats);
        return collected.stream().sorted(Finding.BY_RANK).toList();
    }

    /**
     * Whether a caveat applies to this run. One caveat says that the power failures have lost no data. It makes a pass
     * less convincing, but does not matter if the run has failed.
     */
    private boolean isRelevantCaveat(Finding caveat) {
        return !caveat.is(Code.NOTHING_LOST) || !run.ending().isFailure();
    }

    /** Returns the findings that depend on how the run ended: aborted by a node, checked, or without any verdict. */
    private List<Finding> findingsOfEnding() {
        if (run.failure().isPresent()) {
            return findingsOfAbortedRun(run.failure().get());
        }
        if (!run.verdicts().isEmpty()) {
            return findingsOfCheckedRun();
        }
        if (run.ending() == Status.BROKEN) {
            // Upstream Maelstrom has left only the nodes' logs, so any incident in them may be the reason.
            return collectIncidents().stream().map(incident -> incident.with(Severity.ERROR)).toList();
        }
        return List.of();
    }

    /** Returns the incidents of a run that a node has aborted, followed by the node's failure itself. */
    private List<Finding> findingsOfAbortedRun(NodeFailure failure) {
        List<Finding> incidents =
                collectIncidents().stream()
                        .filter(incident -> incident.kind() != Kind.EXCEPTION) // the failure's text quotes these
                        .map(incident -> mayExplain(incident, failure) ? incident.with(Severity.ERROR) : incident)
                        .toList();
        return concat(incidents, List.of(failure.toFinding()));
    }

    /** Whether an incident may be the reason why a node has aborted the run. */
    private static boolean mayExplain(Finding incident, NodeFailure failure) {
        return switch (failure.kind()) {
            case PROTOCOL -> true; // any incident may leave init without a usable answer
            case CRASH -> incident.kind() == Kind.DEAF_NODE; // a line that is no message may say why the node ended
            default -> false;
        };
    }

    /** Returns the incidents, the violations and the gaps in coverage of a run that the checkers have judged. */
    private List<Finding> findingsOfCheckedRun() {
        List<Finding> violations = explainer.findings(run.verdicts());
        List<Finding> advice = explainer.findings(run.advice());
        List<Finding> incidents = new IncidentGrader(run, explainer, violations).grade(findIncidents());
        return concat(incidents, gradeViolations(violations, advice), coverageNotes());
    }

    /**
     * Returns the violations and the advice with their severities. In a valid run, all are warnings. Otherwise the
     * violations are errors, and so is advice about a node that hangs.
     *
     * @param advice the violations of checks that do not fail this test
     */
    private List<Finding> gradeViolations(List<Finding> violations, List<Finding> advice) {
        boolean isValid = run.reason().isValid();
        List<Finding> graded = new ArrayList<>();
        for (Finding finding : concat(violations, advice)) {
            if (finding.is(Code.DEAF_NODE)) {
                continue; // a deaf node is reported as an incident, which also has the reason
            }
            boolean isError = !isValid && (violations.contains(finding) || finding.kind() == Kind.HANG);
            graded.add(finding.with(isError ? Severity.ERROR : Severity.WARNING));
        }
        return graded;
    }

    /** Returns notes on what the options ask for, but the run has not tested, such as a fault that hit no request. */
    private List<Finding> coverageNotes() {
        List<Finding> notes = new ArrayList<>();
        boolean isRandomRun = !run.test().hasPlan() && !run.test().isQuietRun();
        if (isRandomRun && run.reason().ending() != Status.INVALID) {
            FaultCoverage.findGap(run.test(), run.history(), run.verdicts()).ifPresent(notes::add);
        }
        FaultCoverage.findIneffectiveSlowdown(run).ifPresent(notes::add);
        return notes;
    }

    /**
     * Returns the findings with the first one marked, if stale reads of a store account for it. The others are not
     * checked, because each check takes a pass over the journal.
     */
    private List<Finding> markFirstIfStaleRead(List<Finding> ranked) {
        if (ranked.isEmpty()) {
            return ranked;
        }
        Finding first = explainer.checkForStaleRead(ranked.getFirst());
        return concat(List.of(first), ranked.subList(1, ranked.size()));
    }

    /** Whether upstream Maelstrom has made the run, and its own checkers call it valid. */
    private boolean isAcceptedByUpstream() {
        return run.upstream().isPresent()
                && run.ending().isJudged()
                && Status.of(run.upstream().get().results()) == Status.VALID;
    }

    private static List<Finding> errorsAsWarnings(List<Finding> findings) {
        return findings.stream()
                .map(finding -> finding.severity() == Severity.ERROR ? finding.with(Severity.WARNING) : finding)
                .toList();
    }

    /** Returns notes on where upstream Maelstrom would judge this run differently, unless it has made the run. */
    private List<Finding> notesOnUpstream() {
        if (run.upstream().isPresent()) {
            return List.of();
        }
        Optional<Finding> caveat = run.test().newWorkload().checkers().upstreamCaveat().apply(run.history());

        // Upstream has no quiet runs, and none that tolerate lag. Its own kind of run may fail the node, too, so it
        // would be wrong to say that upstream misses the failure.
        boolean isComparable = !run.test().isQuietRun() && !run.test().rules().toleratesLag();
        List<Finding> stricterChecks = isComparable ? StricterCheck.notes(run) : List.of();
        return concat(caveat.stream().toList(), stricterChecks);
    }

    /** Returns a note if the first finding is an error from a check that fly.io's test lacks. */
    private List<Finding> noteOnFlyIo(List<Finding> graded) {
        if (graded.isEmpty()) {
            return List.of();
        }
        return BeyondFlyIo.noteForFailure(run, graded.getFirst()).stream().toList();
    }

    @SafeVarargs
    private static List<Finding> concat(List<Finding>... parts) {
        List<Finding> findings = new ArrayList<>();
        for (List<Finding> part : parts) {
            findings.addAll(part);
        }
        return List.copyOf(findings);
    }
}
