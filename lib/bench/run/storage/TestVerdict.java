package bench.run.storage;

import module java.base;
import bench.base.io.AtomicFile;
import bench.check.Status;
import bench.history.format.Edn;
import bench.history.format.EdnMap;
import bench.history.format.Keyword;

/**
 * The verdict of the whole test that has stored a run. It can differ from the verdict of each stored run: the official
 * run is valid long before the search ends, and a data race fails a test without any failing run.
 *
 * <p>A test stores {@link #UNFINISHED} in each of its runs, and replaces that when it ends. So a test that was killed
 * stays unfinished.
 *
 * @param ending empty if the test has not ended
 * @param error  the test's first error in one line, if it has any
 */
public record TestVerdict(Optional<Status> ending, Optional<String> error) {

    public static final String FILE = ".test-verdict";

    public static final TestVerdict UNFINISHED = new TestVerdict(Optional.empty(), Optional.empty());

    public static final TestVerdict INTERRUPTED =
            new TestVerdict(Optional.empty(), Optional.of("The test was interrupted."));

    /** Reads the verdict in the folder of a run. Runs of older releases have none, nor do those of a series or why. */
    public static Optional<TestVerdict> read(Path folder) throws IOException {
        Path file = folder.resolve(FILE);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        EdnMap fields = Store.read(file);
        Optional<Status> ending = fields.get("verdict", String.class).flatMap(Status::named);
        return Optional.of(new TestVerdict(ending, fields.get("error", String.class)));
    }

    /** Returns the name of the ending, such as {@code valid}, or else {@code unfinished}. */
    public String name() {
        return ending.map(Status::toString).orElse("unfinished");
    }

    /** Writes the verdict into the folder of a run. If that fails, the store notes the trouble. */
    public void writeTo(Store run) {
        Map<Keyword, Object> fields = Keyword.map("verdict", name());
        error.ifPresent(text -> fields.put(Keyword.of("error"), text));
        try {
            AtomicFile.write(run.folder().resolve(FILE), Edn.write(fields) + "\n");
        } catch (IOException e) {
            run.note(e);
        }
    }
}
