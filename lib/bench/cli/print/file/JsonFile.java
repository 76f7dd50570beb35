package bench.cli.print.file;

import module java.base;
import bench.base.io.AtomicFile;
import bench.history.format.Json;
import bench.history.format.Keyword;
import bench.report.cost.ProfileFile;
import bench.run.storage.Store;
import bench.verify.TestResult;

/** Writes the result of a test as JSON, for {@code --json}. Graders and scripts read this file. */
public record JsonFile(Path file) {

    /** The description of the option in the help. */
    public static final String DESCRIPTION =
            "writes the result to FILE as JSON: the verdict, explanation, metrics, profile, and all of results.edn.";

    /** Replaces the file. If that fails, this only prints a note, so that the user still gets the verdict. */
    public void write(TestResult result, PrintStream err) {
        try {
            String json = Json.print(result.toMap(JsonFile::storedFields));
            AtomicFile.write(file, json + "\n");
        } catch (IOException | RuntimeException e) {
            String reason = e instanceof IOException io ? Store.reason(io) : e.getMessage();
            err.println("--json: the file could not be written: " + reason);
        }
    }

    /**
     * Returns the fields that come from the stored run: all entries of {@code results.edn}, and under {@code profile}
     * the content of {@code profile.json}, or null if the run has no profile.
     */
    private static Map<Keyword, Object> storedFields(TestResult result) {
        Map<Keyword, Object> fields = new LinkedHashMap<>();
        for (String name : result.results().names()) {
            fields.put(Keyword.of(name), result.results().get(name));
        }
        fields.put(Keyword.of("profile"), result.store().flatMap(ProfileFile::readJson).orElse(null));
        return fields;
    }
}
