package bench.report.explain.trace.print;

import module java.base;
import bench.base.Context;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import bench.report.explain.Explanation;
import bench.run.storage.OwnedRun;
import bench.run.storage.Store;

/** A text file in a run's folder with all steps of a trace and their listing. No program reads it. */
public record TraceFile(Path file) {

    /** The width of a trace that is not printed on a terminal. */
    public static final int COLUMNS = 120;

    public static TraceFile in(Path folder) {
        return new TraceFile(folder.resolve("trace.txt"));
    }

    /** For the smaller scenario that {@code --shrink} adds to the folder of a run. */
    public static TraceFile ofShrunkRunIn(Path folder) {
        return new TraceFile(folder.resolve("shrunk-trace.txt"));
    }

    public void write(Explanation explanation) throws IOException {
        ExplanationLayout whole = ExplanationLayout.whole(explanation);
        List<String> lines = new ArrayList<>(List.of(Printable.lines(explanation.title())));
        lines.addAll(whole.details());
        lines.add("");
        lines.addAll(whole.table(COLUMNS));
        Files.write(file, lines);
        OwnedRun.writeManifest(file.getParent());
    }

    /** Writes the file, and returns what to tell the reader about it. */
    public String keep(Explanation explanation, Context context) {
        try {
            write(explanation);
        } catch (IOException e) {
            return "what is left out could not be stored: " + Store.reason(e);
        }
        return "%s (%s%s)"
                .formatted(
                        context.shown(file),
                        Nouns.count(explanation.trace().steps().size(), "step"),
                        explanation.trace().listing().isEmpty() ? "" : ", with the code");
    }
}
