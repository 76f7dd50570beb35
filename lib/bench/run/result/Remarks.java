package bench.run.result;

import module java.base;
import bench.check.Verdict;
import bench.history.History;
import bench.run.TestOptions;

/**
 * What a reader should know about a run besides its verdict. Finding that takes several passes over the history, and
 * nobody reads most runs of a search, so it happens on demand.
 */
public final class Remarks {
    private final TestOptions options;
    private final History history;
    private final RequirementChecker requirements;
    private final Map<String, Verdict> adviceOfRun;
    private final List<String> notesOfRun;
    private Map<String, Verdict> advice;
    private List<String> notes;

    /** @param adviceOfRun what the run itself has found, like {@code notesOfRun} */
    public Remarks(TestOptions options, History history, RequirementChecker requirements,
                   Map<String, Verdict> adviceOfRun, List<String> notesOfRun) {
        this.options = options;
        this.history = history;
        this.requirements = requirements;
        this.adviceOfRun = adviceOfRun;
        this.notesOfRun = List.copyOf(notesOfRun);
    }

    RequirementChecker requirements() {
        return requirements;
    }

    /** Mistakes that Maelstrom accepts. */
    public synchronized Map<String, Verdict> advice() {
        if (advice == null) {
            advice = new LinkedHashMap<>(requirements.advice());
            advice.putAll(adviceOfRun);
        }
        return advice;
    }

    /** Facts that limit what the verdict says. */
    public synchronized List<String> notes() {
        if (notes == null) {
            List<String> all = new ArrayList<>(notesOfRun);
            options.newWorkload().upstreamCaveat(history).ifPresent(all::add);
            notes = List.copyOf(all);
        }
        return notes;
    }
}
