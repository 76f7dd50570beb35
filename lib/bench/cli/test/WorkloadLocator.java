package bench.cli.test;

import module java.base;
import bench.base.Context;
import bench.base.text.Printable;
import bench.run.storage.Store;

/**
 * Finds the workload file that a scenario, a test line or a stored run names. That path may be relative to another
 * folder than the working directory, and the file may be gone.
 */
record WorkloadLocator(Context context) {

    /**
     * @param path the file, as a value for {@code -w}
     * @param announcement tells the user which code is about to run, because the user has not typed its name
     */
    record Located(String path, String announcement) {}

    /** Looks beside the program first, so that its test line means the same in any working directory. */
    Located ofTestLine(String workload, Path program) {
        Path beside = context.resolve(program).resolveSibling(workload);
        return located(Files.isRegularFile(beside) ? shown(beside) : workload, "which the test line names");
    }

    /**
     * Looks in the working directory, and then in the folder of a scenario or of a stored run. The copy in a stored run
     * comes last, so that a corrected check counts.
     *
     * @param source what names the workload, such as "the scenario"
     */
    Located ofRun(String workload, Path folder, String source) {
        String namedBy = "which " + source + " names";
        Path named = context.resolve(workload);
        if (Files.isRegularFile(named)) {
            return located(workload, namedBy);
        }
        String fileName = named.getFileName().toString();
        for (Path beside : List.of(folder.resolve(workload), folder.resolve(fileName))) {
            if (Files.isRegularFile(beside)) {
                return located(shown(beside), namedBy);
            }
        }
        Optional<Path> copy = Store.findWorkloadCopy(folder, fileName);
        if (copy.isPresent()) {
            return located(shown(copy.get()), "the run's copy, because there is no " + workload);
        }
        return located(workload, namedBy);
    }

    private String shown(Path file) {
        return context.shown(file.toAbsolutePath().normalize()).toString();
    }

    private static Located located(String path, String remark) {
        return new Located(path, Printable.text("Loading the workload %s, %s".formatted(path, remark)));
    }
}
