package bench.report.explain;

import module java.base;
import bench.check.Anomaly;
import bench.check.Verdict;
import bench.check.Violation;
import bench.finding.Detail;
import bench.finding.Finding;
import bench.report.explain.log.CrashExplainer;
import bench.report.explain.trace.Crash;
import bench.report.explain.trace.RaftTables;
import bench.report.explain.trace.Replay;
import bench.report.explain.trace.Trace;
import bench.report.explain.trace.Tracer;

/**
 * Explains the findings of a run with the checker's proof, a trace, and facts from the journal. It never guesses.
 *
 * <p>There are three steps. {@link #findings} chooses the violations to report, {@link #explain} puts one of them into
 * sentences, and {@link #trace(Explanation)} adds the steps that led to it.
 */
public final class RunExplainer {

    /** The run's history, its journal, and what has been derived from them. */
    public final Run run;

    /** The nodes whose Raft state a trace shows. Empty without {@code --invariants raft}. */
    private final List<String> raftNodes;

    /** The tracers made so far. They are reused, because making one takes a pass over the journal. */
    private final Map<TracerKey, Tracer> tracers = new HashMap<>();

    /** The code and the proof of a finding. Findings that agree in these share a tracer. */
    private record TracerKey(String code, List<Integer> operations, List<Long> messages) {}

    public RunExplainer(Run run) {
        this(run, List.of());
    }

    public RunExplainer(Run run, List<String> raftNodes) {
        this.run = run;
        this.raftNodes = raftNodes;
    }

    /** Returns a finding for each violation that is worth reporting, the most informative first. */
    public List<Finding> findings(Map<String, Verdict> verdicts) {
        return new ViolationFindings(run, verdicts).create();
    }

    /**
     * Marks a counter's wrong total as a stale read, if outdated values from a key-value store account for the whole
     * difference. Any other finding is returned unchanged. The check takes a pass over the journal.
     *
     * <p>For example, the total is too low by 3, and the node has read 5 from a key that already held 8.
     */
    public Finding checkForStaleRead(Finding finding) {
        if (!(finding.detail() instanceof ViolationDetail detail) || !finding.code().equals("wrong-total")) {
            return finding;
        }
        Long actualTotal = (Long) detail.violation().values().getFirst();
        Object expectedTotal = detail.violation().values().getLast();
        boolean isStale = expectedTotal.equals(actualTotal + Tracer.staleShortfall(run, finding));
        return isStale ? finding.with(detail.asStaleRead()) : finding;
    }

    /**
     * Returns the explanation for one of the {@link #findings}, without a trace.
     *
     * @param getsTrace whether a trace will show its operations, so that the sentences need not list them
     */
    public Explanation explain(Finding finding, boolean getsTrace) {
        ViolationDetail detail = finding.detail(ViolationDetail.class).orElseThrow();
        Violation violation = detail.violation();
        Anomaly anomaly = Anomaly.named(violation.anomaly());
        boolean hasJournal = !run.index.isEmpty();

        List<String> proof = violation.proof().lines(run.clients(getsTrace && hasJournal, Map.of()));
        Explanation explained = new Explanation(finding, anomaly.noun(), proof, anomaly.hint());
        if (hasJournal) {
            explained = new JournalFacts(run).addTo(explained, detail);
        }
        explained = UnsupportedOpNote.addTo(explained, detail, run.history);
        return explained.withMoreLines(violation.others().lines());
    }

    /** Adds the steps that led to a finding of any kind. */
    public Explanation trace(Explanation explanation) {
        Finding finding = withMissedValueProgress(explanation.finding());
        Trace trace = trace(finding, Replay.NONE);
        Explanation traced = withClientNamesOfTrace(explanation.with(finding).with(trace), explanation.trace());

        if (finding.detail() instanceof ViolationDetail detail && detail.isStaleRead()) {
            return traced.withMoreLines(
                    List.of("The key-value service returned stale data, which accounts for the difference."));
        }
        return traced;
    }

    /** Records how far a value got, if the finding is that a read has missed it. */
    private Finding withMissedValueProgress(Finding finding) {
        if (!(finding.detail() instanceof ViolationDetail detail)) {
            return finding;
        }
        Optional<MissedValue.Progress> progress = tracerOf(finding).missedValueProgress();
        return progress.isPresent() ? finding.with(detail.withMissedValueProgress(progress.get())) : finding;
    }

    /** Returns the steps that led to a finding, with the details that a replay of the run has recorded. */
    public Trace trace(Finding finding, Replay replay) {
        return trace(finding, replay, CrashExplainer.crashOf(finding, run));
    }

    private Trace trace(Finding finding, Replay replay, Optional<Crash> crash) {
        if (finding.detail() instanceof Detail.CauseOf(Finding violation)) {
            // A cause shows the trace of its violation. Explaining the violation adds messages to its proof.
            boolean getsTrace = true;
            return trace(explain(violation, getsTrace).finding(), replay, crash);
        }
        Trace trace = tracerOf(finding).buildTrace(replay, crash);
        return raftNodes.isEmpty() ? trace : RaftTables.addTo(trace, run, raftNodes);
    }

    private Tracer tracerOf(Finding finding) {
        TracerKey key = new TracerKey(finding.code(), finding.operations(), finding.messages());
        return tracers.computeIfAbsent(key, _ -> new Tracer(run, finding));
    }

    /**
     * Rewords the proof of a violation so that it uses the same client names as the explanation's trace. Lines that
     * were added to the proof, or changed since, stay as they are.
     *
     * @param earlier the trace whose names the sentences use so far
     */
    public Explanation withClientNamesOfTrace(Explanation traced, Trace earlier) {
        if (!(traced.finding().detail() instanceof ViolationDetail detail) || traced.trace().steps().isEmpty()) {
            return traced;
        }
        List<String> oldProof = proofBeside(earlier, detail.violation());
        List<String> newProof = proofBeside(traced.trace(), detail.violation());

        List<String> text = new ArrayList<>();
        for (int i = 0; i < traced.text().size(); i++) {
            String line = traced.text().get(i);
            boolean isLineOfProof = i < oldProof.size() && oldProof.get(i).equals(line);
            text.add(isLineOfProof ? newProof.get(i) : line);
        }
        return traced.withText(text);
    }

    /** Returns the sentences of a proof as they read beside this trace. */
    private List<String> proofBeside(Trace trace, Violation violation) {
        boolean areTraced = true;
        return violation.proof().lines(run.clients(areTraced, trace.clients()));
    }

    /** Returns a line for each fault of the run, such as {@code partition: n2 | n0 n1, 0 to 9.94 s}. */
    public List<String> faults() {
        return FaultSummary.lines(run.index);
    }
}
