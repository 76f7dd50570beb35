package bench.cli.print.file;

import module java.base;
import bench.base.Context;
import bench.history.format.Json;
import bench.history.format.Keyword;
import bench.report.cost.ProfileFile;
import bench.run.storage.Store;
import bench.verify.TestResult;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Writes the result of a test as JSON, for {@code --json}. Graders and scripts read this file. */
public record JsonFile(OutputFile file) {

    /** The description of the option in the help. */
    public static final String DESCRIPTION =
            "writes the result to FILE as JSON: the verdict, explanation, metrics, profile, and all of results.edn.";

    /** The fields by which an earlier result is recognized. Even that of a test that did not begin has them. */
    private static final List<String> IDENTIFYING_FIELDS = List.of("test", "program", "verdict", "exit-status");

    /** Returns the writer for a file, or refuses the file; see {@link OutputFile#check}. */
    public static JsonFile checked(Path path) {
        OutputFile file = new OutputFile("--json", path);
        file.check("an earlier result of --json", JsonFile::isResult);
        return new JsonFile(file);
    }

    private static boolean isResult(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            JsonNode json = JsonMapper.shared().readTree(in);
            return IDENTIFYING_FIELDS.stream().allMatch(json::has);
        } catch (JacksonException _) {
            return false; // the file is not JSON, or has more than one value
        }
    }

    /** Replaces the file. If that fails, this only prints a note, so that the user still gets the verdict. */
    public void write(TestResult result, Context context) {
        try {
            String json = Json.print(result.toMap(JsonFile::storedFields));
            file.write(json + "\n", context);
        } catch (IOException | RuntimeException e) {
            String reason = e instanceof IOException io ? Store.reason(io) : e.getMessage();
            context.err().println("--json: the file could not be written: " + reason);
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
