package bench.cli.print;

import module java.base;
import bench.base.io.AtomicFile;
import bench.history.format.Json;
import bench.history.format.Keyword;
import bench.report.cost.ProfileFile;
import bench.run.storage.Store;
import bench.verify.TestResult;

/** The file that {@code --json} names: the result of a test for graders and scripts. */
public record JsonFile(Path file) {

    public static final String DESCRIPTION =
            "writes the result to FILE as JSON: the verdict, explanation, metrics, profile, and all of results.edn.";

    /** Replaces the file. If that fails, it is a note: no reason to lose a verdict. */
    public void write(TestResult result, PrintStream err) {
        try {
            AtomicFile.write(file, Json.print(result.toMap(JsonFile::storedFields)) + "\n");
        } catch (IOException | RuntimeException e) {
            err.println(
                    "--json: the file could not be written: "
                            + (e instanceof IOException io ? Store.reason(io) : e.getMessage()));
        }
    }

    /** What the folder of a result's run has in {@code results.edn} and {@code profile.json}. */
    private static Map<Keyword, Object> storedFields(TestResult result) {
        Map<Keyword, Object> fields = new LinkedHashMap<>();
        result.results().names().forEach(name -> fields.put(Keyword.of(name), result.results().get(name)));
        fields.put(Keyword.of("profile"), result.store().flatMap(ProfileFile::readJson).orElse(null));
        return fields;
    }
}
