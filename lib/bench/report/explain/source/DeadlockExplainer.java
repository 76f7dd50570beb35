package bench.report.explain.source;

import module java.base;
import bench.finding.Code;
import bench.finding.Finding;
import bench.finding.Finding.Severity;
import bench.report.explain.Explanation;
import bench.report.explain.FindingText;
import bench.report.explain.SourceExcerpt;
import bench.report.explain.ViolationDetail;
import bench.report.explain.trace.Trace;

/**
 * Reports a deadlock that only the replay of a failed run has revealed. The checker sees just the symptom, such as a
 * request that is never answered, and the deadlock is then the better explanation.
 */
final class DeadlockExplainer {

    private DeadlockExplainer() {}

    /**
     * Annotates an explanation, and adds another one for a deadlock that the replay has revealed. A deadlock that can
     * be the cause comes first, and takes over the trace. Any other deadlock follows an error as a warning.
     */
    static List<Explanation> annotateWithDeadlock(SourceAnnotator annotator, Explanation leading) {
        Explanation annotated = annotator.annotate(leading);
        Severity severity = leading.finding().severity();

        Optional<SourceExcerpt> cycle = findCycleOfWaits(annotated.trace());
        if (cycle.isPresent()) {
            Finding finding = Finding.of(Code.DEADLOCK).with("cycle", cycle.get().text()).with(severity);
            return List.of(FindingText.of(finding).with(annotated.trace()), leading.with(Trace.NONE));
        }

        Optional<ViolationDetail> violation = leading.finding().detail(ViolationDetail.class);
        Optional<SourceExcerpt> endlessWait =
                violation.isPresent() ? annotator.findEndlessLockWait() : Optional.empty();
        if (endlessWait.isEmpty()) {
            return List.of(annotated);
        }
        if (violation.get().mayBeCausedByStuckNode()) {
            Explanation deadlock = explainEndlessWait(endlessWait.get(), severity);
            return List.of(deadlock.with(annotated.trace()), leading.with(Trace.NONE));
        }
        if (severity == Severity.ERROR) {
            return List.of(annotated, explainEndlessWait(endlessWait.get(), Severity.WARNING));
        }
        return List.of(annotated);
    }

    /** Returns the excerpt of the first step of a trace that proves a deadlock. */
    private static Optional<SourceExcerpt> findCycleOfWaits(Trace trace) {
        return trace.steps().stream()
                .filter(step -> step.kind() == Trace.Kind.DEADLOCK && step.role().isProof())
                .flatMap(step -> step.execution().source().stream())
                .findFirst();
    }

    private static Explanation explainEndlessWait(SourceExcerpt wait, Severity severity) {
        Finding finding = Finding.of(Code.DEADLOCK).with("wait", wait.text()).with(severity);
        return FindingText.of(finding).withSource(List.of(wait));
    }
}
