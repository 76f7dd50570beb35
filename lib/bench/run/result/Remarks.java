package bench.run.result;

import module java.base;
import bench.check.Verdict;
import bench.check.kafka.CommittedOffsetsChecker;
import bench.history.History;
import bench.run.TestOptions;

/**
 * What a reader should know about a run besides its verdict. Finding that takes several passes over the history, and
 * nobody reads most runs of a search, so it happens on demand.
 */
public final class Remarks {
    private final TestOptions options;
    private final History history;
    private final CommittedOffsetsChecker commits;
    private final Map<String, Verdict> adviceOfRun;
    private final List<String> notesOfRun;
    private Map<String, Verdict> advice;
    private List<String> notes;

    /**
     * @param commits     has read the run's journal
     * @param adviceOfRun what the run itself has found, like {@code notesOfRun}
     */
    public Remarks(TestOptions options, History history, CommittedOffsetsChecker commits,
                   Map<String, Verdict> adviceOfRun, List<String> notesOfRun) {
        this.options = options;
        this.history = history;
        this.commits = commits;
        this.adviceOfRun = adviceOfRun;
        this.notesOfRun = List.copyOf(notesOfRun);
    }

    /** Mistakes that Maelstrom accepts. */
    public synchronized Map<String, Verdict> advice() {
        if (advice == null) {
            advice = Judge.advice(history, options, commits, adviceOfRun);
        }
        return advice;
    }

    /** Facts that limit what the verdict says. */
    public synchronized List<String> notes() {
        if (notes == null) {
            List<String> all = new ArrayList<>(notesOfRun);
            Caveats.failures(history, options.newWorkload().mayAlwaysFail()).ifPresent(all::add);
            Caveats.finalReads(history).ifPresent(all::add);
            Caveats.alwaysEmptyKey(history, options).ifPresent(all::add);
            StuckKeys.note(history).ifPresent(all::add);
            all.addAll(Caveats.errorReplies(history, options));
            notes = List.copyOf(all);
        }
        return notes;
    }
}
