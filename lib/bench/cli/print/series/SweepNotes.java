package bench.cli.print.series;

import module java.base;
import bench.base.text.Printable;
import bench.check.Stats;
import bench.check.Status;
import bench.cli.print.Page;
import bench.finding.Code;
import bench.finding.Finding;
import bench.report.StoredRun;
import bench.report.explain.Explanation;
import bench.report.explain.ExplanationFile;
import bench.report.explain.FindingText;
import bench.search.seeds.Tally;

/**
 * The notes that help to understand the failures among a range of seeds. Most come from the stored runs.
 *
 * @param storedRunsBySeed the folders of the first failing runs, by seed
 */
record SweepNotes(Tally tally, Map<Long, Path> storedRunsBySeed) {

    Page page() {
        Page.Builder page = Page.builder();
        addFirstCause(page);
        for (Tally.Failure failure : tally.failures()) {
            if (storedRunsBySeed.containsKey(failure.seed())) {
                warnIfReplayPassed(page, failure, storedRunsBySeed.get(failure.seed()));
            }
        }
        addStarvation(page);
        for (Finding stricterCheck : tally.stricterChecks()) {
            page.note(asOneLine(stricterCheck));
        }
        return page.build();
    }

    /**
     * Adds the cause of the first run that broke or has no verdict; only such failures have a cause. If the run is
     * stored, this adds the last log lines of the node that broke it.
     */
    private void addFirstCause(Page.Builder page) {
        Optional<Tally.Failure> first = tally.failures().stream().filter(run -> !run.cause().isEmpty()).findFirst();
        if (first.isEmpty()) {
            return;
        }
        long seed = first.get().seed();
        page.fact("Reason", Printable.brief(first.get().cause()) + seedSuffix(tally, seed));

        if (storedRunsBySeed.containsKey(seed)) {
            for (Explanation error : readErrors(storedRunsBySeed.get(seed))) {
                error.log().forEach(line -> page.line("    | " + Printable.brief(line)));
            }
        }
    }

    /** Adds a note if the stored files of a failure show a valid run. They come from a replay, which may differ. */
    private void warnIfReplayPassed(Page.Builder page, Tally.Failure failure, Path replayFolder) {
        boolean hasPassed = new StoredRun(replayFolder).ending().equals(Optional.of(Status.VALID));
        if (hasPassed) {
            Finding finding =
                    Finding.of(Code.VALID_REPLAY)
                            .with("cause", failure.reason())
                            .with("exception", failure.exception());
            page.note(Printable.text(asOneLine(finding)));
        }
    }

    /** Explains the first stored run in which a kind of request never succeeded, because faults alone can do that. */
    private void addStarvation(Page.Builder page) {
        for (long seed : new TreeSet<>(storedRunsBySeed.keySet())) {
            Optional<Explanation> error = readErrors(storedRunsBySeed.get(seed)).stream().findFirst();
            if (error.isPresent() && error.get().finding().code().equals(Stats.NEVER_SUCCEEDED)) {
                page.note(Printable.text(error.get().title()) + seedSuffix(tally, seed));
                page.fact("", error.get().lines().stream().map(Printable::text).toList());
                return;
            }
        }
    }

    static String seedSuffix(Tally tally, long seed) {
        return " (seed " + tally.name(seed) + ")";
    }

    private static String asOneLine(Finding finding) {
        return String.join(" ", FindingText.of(finding).text());
    }

    /** Returns the errors of a stored run, or none if they cannot be read. */
    private static List<Explanation> readErrors(Path folder) {
        try {
            return ExplanationFile.read(folder).errors();
        } catch (IOException | IllegalArgumentException e) {
            return List.of(); // a full disk leaves half a file, and the verdict is known without it
        }
    }
}
