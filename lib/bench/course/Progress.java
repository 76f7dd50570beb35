package bench.course;

import module java.base;
import bench.base.Context;
import bench.base.Version;
import bench.base.io.AtomicFile;
import bench.base.io.LenientText;
import bench.run.result.Figures;
import bench.run.storage.Store;
import bench.verify.TestResult;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * What somebody has done in a folder so far ({@code store/progress.json}): the last run that passed each level, how
 * many of its hints were shown, and the level that was tried last.
 */
public record Progress(Map<String, Pass> passed, Map<String, Integer> hints, String last, int version) {

    private static final String FILE = "store/progress.json";
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final Progress NONE = new Progress(null, null, null, Version.FILES);

    /**
     * A run that passed a level, with its local time, with figures as {@link Figures} has them, and with what it leaves
     * open, mostly null.
     */
    public record Pass(String file, String at, String engine, Double msgsPerOp, Double medianMillis, Double maxMillis,
                       String warning) {
    }

    public Progress {
        passed = passed == null ? new TreeMap<>() : new TreeMap<>(passed);
        hints = hints == null ? new TreeMap<>() : new TreeMap<>(hints);
    }

    /**
     * The progress in the working directory. A file that cannot be read counts as none, says so, and is never
     * overwritten.
     */
    public static Progress in(Context context) {
        try {
            return read(context.folder());
        } catch (IOException e) {
            context.out().println("Note        " + Store.reason(e));
            return NONE;
        }
    }

    private static Progress read(Path folder) throws IOException {
        if (!Files.exists(file(folder))) {
            return NONE;
        }
        try {
            return parse(LenientText.read(file(folder)));
        } catch (LenientText.Unreadable | Version.Newer e) {
            throw new IOException(e.getMessage() + ". The file stays as it is");
        }
    }

    private static Progress parse(String text) {
        try {
            Progress progress = text.isBlank() ? NONE // a full disk leaves that
                    : Objects.requireNonNullElse(JSON.readValue(text, Progress.class), NONE);
            Version.check(FILE, progress.version);
            return progress;
        } catch (JacksonException e) {
            throw new LenientText.Unreadable(FILE, text, e);
        }
    }

    public Progress withHint(String level, int count) {
        Progress more = withLast(last);
        more.hints.put(level, count);
        return more;
    }

    public Progress withLast(String level) {
        return new Progress(passed, hints, level, Version.FILES);
    }

    /**
     * Writes it in one step, because another command may read it at this moment. A file that could not be read stays:
     * {@link #in} has said why. If writing fails, that is a note: no reason to lose a verdict or a hint.
     */
    public void keepIn(Context context) {
        Path folder = context.folder();
        try {
            read(folder);
        } catch (IOException e) {
            return;
        }
        try {
            Path file = file(folder);
            Store.root(folder);
            AtomicFile.write(file, JSON.writerWithDefaultPrettyPrinter().writeValueAsString(this) + "\n");
        } catch (IOException e) {
            context.out().println("Note        the progress could not be written: " + Store.reason(e));
        }
    }

    private static Path file(Path folder) {
        return folder.resolve(FILE);
    }

    /** Saves how a script did at a level. */
    public static synchronized void save(Context context, String level, Path script, TestResult result) {
        Progress progress = in(context).withLast(level);
        if (result.isValid()) {
            Figures figures = result.figures();
            String warnings = result.findings().warning();
            progress.passed.put(level, new Pass(context.shown(script).toString(),
                    LocalDateTime.now().truncatedTo(ChronoUnit.SECONDS).toString(), result.engine(),
                    figures.msgsPerOp(), figures.medianMillis(), figures.maxMillis(),
                    warnings.isEmpty() ? null : warnings));
        }
        progress.keepIn(context);
    }
}
