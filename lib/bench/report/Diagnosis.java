package bench.report;

import module java.base;

import bench.check.Stats;
import bench.check.Status;
import bench.check.Violation;
import bench.finding.Code;
import bench.finding.Finding;
import bench.finding.Finding.Kind;
import bench.finding.Finding.Severity;
import bench.history.OpError;
import bench.node.NodeFailure;
import bench.report.explain.Evidence;
import bench.report.explain.Run;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.ViolationDetail;
import bench.report.explain.ViolationFindings;
import bench.report.explain.log.Abort;
import bench.run.result.FaultCoverage;
import bench.run.result.RunResult;
import bench.run.result.StricterCheck;

/**
 * Collects the findings of one run, on any engine, and decides how serious each is.
 *
 * <p>An incident that has caused a violation ranks before that violation, so that the user reads the cause first. All
 * decisions read the data of a finding, and never its sentences.
 *
 * @param abort how a node has aborted the run, if one has
 */
record Diagnosis(RunResult run, Run recorded, Optional<Abort> abort) {

    /**
     * Returns all findings, the most important first. Notes on how upstream's checks differ from ours come last.
     *
     * @param original the run from which this one was shrunk, if it was
     */
    List<Finding> findings(Optional<RunResult> original) {
        List<Finding> ranked = rankedFindings();
        List<Finding> genuine = original.isPresent() ? withoutShrinkArtifacts(ranked, original.get()) : ranked;
        List<Finding> graded = isAcceptedByUpstream() ? errorsAsWarnings(genuine) : genuine;
        return concat(graded, notesOnUpstream(original.orElse(run)), noteOnFlyIo(graded));
    }

    /** Returns only the incidents, in the order of time, without those that are harmless by themselves. */
    List<Finding> incidents() {
        return findIncidents().stream().map(Incident::finding).filter(Diagnosis::isAlwaysReported).toList();
    }

    /**
     * Adds a deadlock that only the replay has revealed. A checker sees just the symptom, such as a request that is
     * never answered. So a deadlock that can be the cause comes first, and any other follows an error as a warning.
     */
    static List<Finding> withDeadlock(List<Finding> findings, Evidence evidence) {
        if (findings.isEmpty() || findings.getFirst().detail() instanceof NodeFailure) {
            return findings;
        }
        Finding first = findings.getFirst();
        Optional<SourceExcerpt> cycle = evidence.cycleOfWaits();
        if (cycle.isPresent()) {
            Finding deadlock = Finding.of(Code.DEADLOCK).with("cycle", cycle.get().text());
            return concat(List.of(deadlock.with(first.severity())), findings);
        }
        if (!(first.detail() instanceof ViolationDetail violation) || evidence.endlessLockWait().isEmpty()) {
            return findings;
        }

        SourceExcerpt wait = evidence.endlessLockWait().get();
        Finding deadlock = Finding.of(Code.DEADLOCK).with("wait", wait.text()).with(new Evidence.EndlessWait(wait));
        if (violation.mayBeCausedByStuckNode()) {
            return concat(List.of(deadlock.with(first.severity())), findings);
        }
        boolean isError = first.severity() == Severity.ERROR;
        return isError ? concat(findings, List.of(deadlock.with(Severity.WARNING))) : findings;
    }

    private List<Incident> findIncidents() {
        return new IncidentFinder(run, recorded).find();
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
        if (abort.isPresent()) {
            return findingsOfAbortedRun(run.failure().orElseThrow());
        }
        if (!run.verdicts().isEmpty()) {
            return findingsOfCheckedRun();
        }
        if (run.ending() == Status.BROKEN) {
            // Upstream Maelstrom has left only the nodes' logs, so any incident in them may be the reason.
            return incidents().stream().map(incident -> incident.with(Severity.ERROR)).toList();
        }
        return List.of();
    }

    /** Returns the incidents of a run that a node has aborted, followed by the node's failure itself. */
    private List<Finding> findingsOfAbortedRun(NodeFailure failure) {
        List<Finding> incidents =
                incidents().stream()
                        .filter(incident -> incident.kind() != Kind.EXCEPTION) // the failure's text quotes these
                        .map(incident -> mayExplain(incident, failure) ? incident.with(Severity.ERROR) : incident)
                        .toList();
        return concat(incidents, List.of(abort.orElseThrow().finding()));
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
        List<Finding> violations = new ViolationFindings(recorded, run.verdicts()).create();
        List<Finding> advice = new ViolationFindings(recorded, run.advice()).create();
        return concat(gradeIncidents(violations), gradeViolations(violations, advice), coverageNotes());
    }

    /** Returns the incidents to report, in the order of time. One that has caused a violation is an error. */
    private List<Finding> gradeIncidents(List<Finding> violations) {
        List<Incident> incidents = findIncidents();
        Map<Finding, Finding> errorsByCause = new HashMap<>();
        if (!run.reason().isValid()) {
            boolean hasLogTimes = run.upstream().isEmpty();
            for (Finding violation : violations) {
                new Blame(recorded, violation, hasLogTimes).errorsAmong(incidents).forEach(errorsByCause::putIfAbsent);
            }
        }

        List<Finding> reported = new ArrayList<>();
        for (Incident incident : incidents) {
            Finding finding = incident.finding();
            boolean matters = errorsByCause.containsKey(finding) || isAlwaysReported(finding);
            if (matters && !isQuotedByAny(violations, finding)) {
                reported.add(errorsByCause.getOrDefault(finding, finding));
            }
        }
        return reported;
    }

    /** Whether an incident is reported even if it causes no failure. A blocking sleep is allowed until it does. */
    private static boolean isAlwaysReported(Finding incident) {
        return !incident.is(Code.BLOCKING_SLEEP);
    }

    /** Whether an incident is a malformed reply that ended an operation of a violation, whose text then quotes it. */
    private static boolean isQuotedByAny(List<Finding> violations, Finding incident) {
        if (incident.kind() != Kind.PROTOCOL) {
            return false;
        }
        return violations.stream()
                .map(violation -> violation.detail(ViolationDetail.class).orElseThrow())
                .flatMap(detail -> detail.violation().operations().stream())
                .anyMatch(op -> op.time() == Incident.beginNanos(incident) && op.error() instanceof OpError.Malformed);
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
        boolean isWhole = run.limitStop().isEmpty(); // another seed would not take a stopped run any further
        if (isRandomRun && isWhole && run.reason().ending() != Status.INVALID) {
            FaultCoverage.findGap(run.test(), run.history(), run.verdicts()).ifPresent(notes::add);
        }
        FaultCoverage.findIneffectiveSlowdown(run).ifPresent(notes::add);
        return notes;
    }

    /**
     * Returns the findings of a shrunk run without those that only the shrinking has caused.
     *
     * <p>A shrunk run may have only one operation of some kind, which fails, so that this kind never succeeds. It may
     * also leave a checker too little to judge. Such findings are dropped, unless the original run has them, too, or no
     * other error would remain. The note that Raft needs several nodes would mislead if the original had them.
     */
    private static List<Finding> withoutShrinkArtifacts(List<Finding> findings, RunResult original) {
        Set<String> artifacts = new HashSet<>(Set.of(Stats.NEVER_SUCCEEDED, Violation.UNKNOWN));
        original.reason().anomalies().forEach(artifacts::remove);

        List<Finding> genuine = findings.stream().filter(finding -> !artifacts.contains(finding.code())).toList();
        boolean keepsError = genuine.stream().anyMatch(finding -> finding.severity() == Severity.ERROR);
        List<Finding> kept = new ArrayList<>(keepsError ? genuine : findings);

        int originalNodeCount = original.test().settings().nodes().size();
        if (originalNodeCount > 1) {
            Finding shrunk = Finding.of(Code.SHRUNK_TO_ONE_NODE).with("count", originalNodeCount);
            kept.replaceAll(finding -> finding.is(Code.RAFT_ON_ONE_NODE) ? shrunk : finding);
        }
        return kept;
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

    /**
     * Returns notes on where upstream Maelstrom would judge this run differently, unless it has made the run.
     *
     * @param whole the run before shrinking. A shrunk run may be too short for upstream to accept any node
     */
    private List<Finding> notesOnUpstream(RunResult whole) {
        if (run.upstream().isPresent()) {
            return List.of();
        }
        Optional<Finding> caveat = run.test().newWorkload().checkers().upstreamCaveat().apply(run.history());

        // Upstream has no quiet runs, and none that tolerate lag. Its own kind of run may fail the node, too, so it
        // would be wrong to say that upstream misses the failure.
        boolean isComparable = !run.test().isQuietRun() && !run.test().rules().toleratesLag();
        List<Finding> stricterChecks = isComparable ? StricterCheck.notes(run) : List.of();
        List<Finding> notes = stricterChecks.isEmpty() ? StricterCheck.noteOnProofs(whole) : stricterChecks;
        return concat(caveat.stream().toList(), notes);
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
