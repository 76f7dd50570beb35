package bench.report.explain.trace.print;

import module java.base;
import bench.base.Context;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import bench.report.explain.Explanation;
import bench.report.explain.trace.Trace;
import bench.run.storage.OwnedRun;
import bench.run.storage.Store;

/**
 * A text file in a run's folder with the whole explanation of a failure: all steps of its trace, and all their source
 * code. It is written when the console shows only a part. It is meant for people, and no program reads it.
 */
public record TraceFile(Path file) {

    /** The width of a trace that is not printed on a terminal. */
    public static final int COLUMNS = 120;

    /** Returns the trace file of the run in this folder. */
    public static TraceFile in(Path folder) {
        return new TraceFile(folder.resolve("trace.txt"));
    }

    /** Returns the trace file of the smaller scenario that {@code --shrink} adds to the folder of a run. */
    public static TraceFile ofShrunkRunIn(Path folder) {
        return new TraceFile(folder.resolve("shrunk-trace.txt"));
    }

    /** Writes the file, and updates the list of the files that the bench has written into the run's folder. */
    public void write(Explanation explanation) throws IOException {
        ExplanationLayout layout = ExplanationLayout.unabridged(explanation);
        List<String> lines = new ArrayList<>();
        lines.add(Printable.lines(explanation.title()));
        lines.addAll(layout.detailLines());
        lines.add("");
        lines.addAll(layout.table(COLUMNS).rows());

        Files.write(file, lines);
        OwnedRun.writeManifest(file.getParent());
    }

    /**
     * Writes the file, and returns a phrase for the user: the path and the contents, as in {@code …/trace.txt (112
     * steps, with the code)}, or why the file could not be written.
     */
    public String writeAndDescribe(Explanation explanation, Context context) {
        try {
            write(explanation);
        } catch (IOException e) {
            return "what is left out could not be stored: " + Store.reason(e);
        }

        Trace trace = explanation.trace();
        String steps = Nouns.count(trace.steps().size(), "step");
        String code = trace.listing().isEmpty() ? "" : ", with the code";
        return "%s (%s%s)".formatted(context.shown(file), steps, code);
    }
}
