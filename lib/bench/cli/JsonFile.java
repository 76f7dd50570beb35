package bench.cli;

import module java.base;
import bench.base.WholeFile;
import bench.record.Json;
import bench.record.Keyword;
import bench.run.Store;

/** The file that {@code --json} names: the result of a test for graders and scripts. */
record JsonFile(Path file) {

    static final String DESCRIPTION = "writes the result to FILE as JSON: verdict, story and figures, and all that "
            + "results.edn has.";

    /** Replaces the file. If that fails, it is a note: no reason to lose a verdict. */
    void write(TestResult result) {
        Map<Keyword, Object> all = result.toMap();
        try {
            result.results().names().forEach(name -> all.putIfAbsent(Keyword.of(name), result.results().get(name)));
            WholeFile.write(file, Json.print(all) + "\n");
        } catch (IOException | RuntimeException e) {
            System.err.println("--json: the file could not be written: "
                    + (e instanceof IOException io ? Store.reason(io) : e.getMessage()));
        }
    }
}
