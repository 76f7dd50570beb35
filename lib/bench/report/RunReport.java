package bench.report;

import module java.base;

import bench.base.Context;
import bench.check.Status;
import bench.finding.Code;
import bench.finding.Finding;
import bench.finding.Finding.Severity;
import bench.history.format.EdnMap;
import bench.report.cost.Profile;
import bench.report.cost.ProfileFile;
import bench.report.explain.Explanation;
import bench.report.explain.ExplanationFile;
import bench.report.explain.Explanations;
import bench.report.explain.Run;
import bench.report.explain.ViolationDetail;
import bench.run.result.Judge;
import bench.run.result.RunResult;
import bench.run.storage.Store;

/**
 * What the user is shown of a run that has just ended: its findings in sentences, and what it has cost. A report also
 * writes these into the run's folder.
 *
 * @param recorded  what the run's journal shows
 * @param level     the level whose official run this is; empty for any other run
 * @param profile   where the messages and the time went; it is computed when it is first needed
 * @param passTrace the trace of a short scenario that has passed; empty for any other run
 */
public record RunReport(
        RunResult run,
        Run recorded,
        Explanations findings,
        Optional<String> level,
        Supplier<Profile> profile,
        Optional<Explanation> passTrace) {

    /** The field of {@code results.edn} that lists the warnings of a valid run. */
    public static final String WARNING = "warning";

    /** Whether a run has left a journal. Upstream Maelstrom leaves none if a test breaks. */
    public static boolean hasJournal(RunResult run) {
        return run.upstream().isEmpty() || !run.verdicts().isEmpty();
    }

    /** Returns the last line of a test's output, in upstream Maelstrom's words as far as it has any. */
    public static String closingLine(Status ending) {
        return switch (ending) {
            case VALID -> "Everything looks good! ヽ(‘ー`)ノ";
            case UNKNOWN -> "Errors occurred during analysis, but no anomalies found. ಠ~ಠ";
            case INVALID -> "Analysis invalid! (ﾉಥ益ಥ）ﾉ ┻━┻";
            case REFUSED, BROKEN -> "A test broke.";
        };
    }

    /** Returns the folder in which the run is stored. */
    public Path folder() {
        return run.store().orElseThrow().folder();
    }

    /** Whether a stale read of a key-value store accounts for the failure. */
    public boolean failsByStaleRead() {
        return findings.errors().stream()
                .anyMatch(error -> error.finding().detail() instanceof ViolationDetail detail && detail.isStaleRead());
    }

    /** Whether the run fails by its traffic or latency, and not by an answer. The profile then explains the failure. */
    public boolean failsByCost() {
        return failsByCost(run, findings.ranked().stream().map(Explanation::finding).toList());
    }

    static boolean failsByCost(RunResult run, List<Finding> ranked) {
        if (run.failure().isPresent()) {
            return run.failure().get().isExcessiveTraffic();
        }
        Optional<Finding> firstError = ranked.stream().filter(each -> each.severity() == Severity.ERROR).findFirst();
        return firstError.isPresent() && Judge.isAboutCost(firstError.get().code());
    }

    /** Returns the report of the same run with other findings. */
    public RunReport with(Explanations newFindings) {
        return new RunReport(run, recorded, newFindings, level, profile, passTrace);
    }

    /** Returns the content of {@code results.edn}, which is empty if a node has aborted the run. */
    public EdnMap results() {
        if (run.failure().isPresent()) {
            return EdnMap.NONE;
        }
        boolean isUpstream = run.upstream().isPresent();
        EdnMap results = isUpstream ? run.upstream().get().results() : Judge.results(run.verdicts(), run.advice());

        boolean isValidWithWarning = Status.of(results) == Status.VALID && !findings.warning().isEmpty();
        return isValidWithWarning ? results.with(WARNING, findings.warning()) : results;
    }

    /**
     * Writes the verdict into the run's folder. The user should get the verdict even if the disk is full, so this
     * returns the report with notes on what could not be stored.
     */
    public RunReport storeResults() throws IOException {
        if (!hasJournal(run)) {
            return this;
        }
        Store store = run.store().orElseThrow();
        store.recording().failure().ifPresent(store::note);
        if (run.upstream().isPresent()) {
            // Upstream has written its own results.edn, so only the warning is left to store.
            new StoredRun(folder()).warn(results().get(WARNING, String.class).orElse(""));
        } else if (run.failure().isEmpty()) {
            store.writeResults(results(), closingLine(run.ending()));
        }

        List<Finding> notes = new ArrayList<>();
        if (store.recording().failure().isPresent()) {
            notes.add(Finding.of(Code.INCOMPLETE_JOURNAL));
        }
        store.trouble().map(RunReport::notStored).ifPresent(notes::add);
        return with(findings.mergedWith(Explanations.of(notes)));
    }

    /**
     * Writes the profile, the explanations and the web page into the run's folder.
     *
     * @return a note if writing fails. If an earlier file of the run could not be written either, the result is empty,
     *     because {@link #storeResults} has made such a note already
     */
    public Optional<Finding> storeHtmlReport(Context.Installation bench) {
        if (!hasJournal(run)) {
            return Optional.empty();
        }
        Store store = run.store().orElseThrow();
        try {
            ProfileFile.write(folder(), profile.get(), level);
            if (passTrace.isPresent()) {
                ExplanationFile.writePass(folder(), passTrace.get());
            }
            new StoredRun(folder()).report(bench, results(), findings, store.recording(), recorded);
            return Optional.empty();
        } catch (IOException e) {
            boolean hasFailedBefore = store.trouble().isPresent();
            return hasFailedBefore ? Optional.empty() : Optional.of(notStored(e));
        }
    }

    private static Finding notStored(IOException e) {
        return Finding.of(Code.NOT_STORED).with("error", e);
    }
}
