package bench.report.explain;

import module java.base;
import bench.base.io.FileTree;
import bench.check.Anomaly;
import bench.check.Violation;
import bench.finding.Code;
import bench.finding.Detail;
import bench.finding.Finding;
import bench.finding.Frame;
import bench.node.NodeFailure;
import bench.report.explain.Explanation.Sentences;
import bench.report.explain.log.Abort;
import bench.report.explain.source.SourceFiles;
import bench.report.explain.trace.Trace;
import bench.workload.file.WorkloadBuild;

/**
 * The last step of explaining a run: puts its findings into sentences, once all facts are known.
 *
 * <p>A checker's violation is explained by its proof, a node that has aborted the run by its log and its messages, and
 * any other finding by its sentences in {@code findings.txt}.
 *
 * @param abort   how a node has aborted the run, if one has
 * @param sources the user's program, which is looked up only if a finding has a stack
 * @param workload the user's workload file, if the test has one
 */
public record Wording(Run run, Optional<Abort> abort, Supplier<SourceFiles> sources, Optional<WorkloadBuild> workload) {

    /** Returns the wording for findings that have no stack. */
    public static Wording withoutSources(Run run) {
        return new Wording(run, Optional.empty(), () -> new SourceFiles(List.of(), Path.of("")), Optional.empty());
    }

    /**
     * Explains the findings of a run.
     *
     * @param findings     the most important first
     * @param evidence     belongs to the first finding
     * @param closingLines end the text of the first finding
     */
    public Explanations explainAll(List<Finding> findings, Evidence evidence, List<String> closingLines) {
        List<Explanation> explanations = new ArrayList<>();
        for (Finding finding : findings) {
            Trace besideText = isTraced(finding, findings) ? evidence.trace() : Trace.NONE;
            if (explanations.isEmpty()) {
                explanations.add(explain(finding, besideText, evidence, closingLines));
            } else {
                explanations.add(explain(finding, besideText, Evidence.NONE, List.of()));
            }
        }
        return new Explanations(explanations);
    }

    /** Explains a checker's advice by its proof alone, for a run whose history and journal are gone. */
    public static Explanation explainAdvice(Finding finding, Violation advice, Violation.Clients clients) {
        Anomaly anomaly = Anomaly.named(advice.anomaly());
        return Explanation.of(finding, Sentences.of(anomaly.noun(), advice.proof().lines(clients), anomaly.hint()));
    }

    /** Whether the trace shows a finding. An exception or a deadlock has the trace of the violation that it caused. */
    private static boolean isTraced(Finding finding, List<Finding> findings) {
        Finding first = findings.getFirst();
        if (first.detail() instanceof Detail.CauseOf(Finding violation)) {
            return finding.equals(violation);
        }
        return first.is(Code.DEADLOCK) ? finding.equals(findings.get(1)) : finding.equals(first);
    }

    /** @param besideText the trace that shows the finding's operations, so that the text need not list them */
    private Explanation explain(Finding finding, Trace besideText, Evidence evidence, List<String> closingLines) {
        List<SourceExcerpt> ownLines = quoteOwnLines(finding);
        Sentences sentences =
                switch (finding.detail()) {
                    case ViolationDetail detail -> new ViolationText(run, finding, detail).explain(besideText);
                    case NodeFailure _ -> abort.orElseThrow().explain(ownLines);
                    default -> FindingText.sentencesOf(finding.withStack(framesOf(ownLines))); // only what is shown
                };

        List<String> text = new ArrayList<>(sentences.text());
        evidence.trace().trail().ifPresent(trail -> text.addAll(trail.sentences()));
        text.addAll(closingLines);

        // The trace of a deadlock shows all waits, and a scenario that passes blames no line.
        List<SourceExcerpt> source = new ArrayList<>(ownLines);
        if (!finding.is(Code.DEADLOCK) && !finding.is(Code.SCENARIO_PASSES)) {
            source.addAll(evidence.excerpts());
        }
        source.addAll(quoteFailedCheck(finding));
        return new Explanation(
                finding.withStack(framesOf(source)),
                sentences.label(),
                List.copyOf(text),
                sentences.hint(),
                sentences.value(),
                sentences.log(),
                List.copyOf(source),
                evidence.trace(),
                /* repeat= */ "",
                /* firstHint= */ 0);
    }

    /** Quotes the line to which a finding itself points, such as the user's innermost line in a logged stack trace. */
    private List<SourceExcerpt> quoteOwnLines(Finding finding) {
        if (finding.detail() instanceof Evidence.EndlessWait(SourceExcerpt place)) {
            return List.of(place);
        }
        return finding.stack().isEmpty() ? List.of() : sources.get().quoteLoggedStack(finding.stack());
    }

    /** Quotes the {@code require} of a workload file that has failed. The values of its violation are its lines. */
    private List<SourceExcerpt> quoteFailedCheck(Finding finding) {
        Optional<Violation> failed =
                finding.detail(ViolationDetail.class)
                        .map(ViolationDetail::violation)
                        .filter(violation -> violation.anomaly().equals(Violation.FAILED_CHECK));
        if (failed.isEmpty() || failed.get().values().isEmpty() || workload.isEmpty()) {
            return List.of();
        }
        String[] fileAndLine = failed.get().values().getFirst().toString().split(":");
        Path folder = workload.get().sources();
        List<Path> files = FileTree.filesBelow(folder, Integer.MAX_VALUE, _ -> true).toList();
        List<Frame> places =
                files.stream()
                        .filter(file -> file.endsWith(fileAndLine[0]))
                        .map(file -> new Frame(file.toString(), Integer.parseInt(fileAndLine[1])))
                        .toList();
        return new SourceFiles(files, folder).quoteInnermost("The check is at %s.", places);
    }

    private static List<Frame> framesOf(List<SourceExcerpt> excerpts) {
        return excerpts.stream().map(SourceExcerpt::frame).toList();
    }
}
