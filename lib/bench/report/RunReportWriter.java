package bench.report;

import module java.base;
import bench.base.Context;
import bench.finding.Code;
import bench.finding.Finding;
import bench.report.cost.ProfileFile;
import bench.report.explain.ExplanationFile;
import bench.run.result.RunResult;
import bench.run.storage.Store;

/**
 * Writes the report of a run into the run's folder. The run must {@linkplain RunReport#hasJournal have a journal}.
 *
 * <p>The user should get the verdict even if the disk is full, so what could not be stored is returned as a note.
 */
record RunReportWriter(RunReport report) {

    /** Writes the verdict. Returns notes on the files of the run that are missing or incomplete. */
    List<Finding> writeResults() throws IOException {
        RunResult run = report.run();
        Store store = run.store().orElseThrow();
        store.recording().failure().ifPresent(store::note);
        if (run.upstream().isPresent()) {
            // Upstream has written its own results.edn, so only the warning is left to store.
            new StoredRun(report.folder()).warn(report.results().get(RunReport.WARNING, String.class).orElse(""));
        } else if (run.failure().isEmpty()) {
            store.writeResults(report.results(), RunReport.closingLine(run.ending()));
        }

        List<Finding> notes = new ArrayList<>();
        if (store.recording().failure().isPresent()) {
            notes.add(Finding.of(Code.INCOMPLETE_JOURNAL));
        }
        store.trouble().map(RunReportWriter::notStored).ifPresent(notes::add);
        return notes;
    }

    /** Writes the profile, the explanations and the web page. Returns a note if this is the first write that fails. */
    Optional<Finding> writeHtmlReport(Context.Installation bench) {
        Store store = report.run().store().orElseThrow();
        Path folder = store.folder();
        try {
            ProfileFile.write(folder, report.profile().get(), report.level());
            if (report.passTrace().isPresent()) {
                ExplanationFile.writePass(folder, report.passTrace().get());
            }
            new StoredRun(folder)
                    .report(bench, report.results(), report.findings(), store.recording(), report.explainer());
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
