package bench.course.discover;

import module java.base;
import bench.program.discover.FoundProgram;
import bench.program.go.GoSource;

/**
 * Recognizes files that are named after a workload, but are only a module of another program and must not be tested by
 * themselves. An example is {@code handlers/echo.py}, beside a {@code main.py} that answers echo requests.
 */
final class ModuleDetector {

    private final StartChecker startChecker;
    private final StartProblems startProblems;
    private final WorkloadDetector workloadDetector;
    private final Notes notes;

    /** The workloads that each Go package serves, by its folder, so that a package is probed only once. */
    private final Map<Path, List<String>> workloadsByGoPackage = new HashMap<>();

    ModuleDetector(
            StartChecker startChecker, StartProblems startProblems, WorkloadDetector workloadDetector, Notes notes) {
        this.startChecker = startChecker;
        this.startProblems = startProblems;
        this.workloadDetector = workloadDetector;
        this.notes = notes;
    }

    /**
     * Whether a candidate is only a module. Deciding this may start the program, and may add a note.
     *
     * @param probed the candidates whose workloads were found by starting them
     */
    boolean isModule(Candidate candidate, List<Candidate> probed) throws InterruptedException {
        FoundProgram program = candidate.program();
        boolean isServedByOther = probed.stream().anyMatch(other -> other.workload().equals(candidate.workload()));

        if (program.isGo()) {
            boolean isFileWithoutMain = !Files.isDirectory(program.file()) && !GoSource.hasMain(program.file());
            return isFileWithoutMain && (isServedByOther || isUnusedGoFile(candidate));
        }
        if (!isServedByOther) {
            return false;
        }
        return switch (program.kind()) {
            case ENTRY_POINT -> false;
            case SCRIPT_OR_MODULE -> isModuleScript(program);
            case UNBUILT -> true;
        };
    }

    /** Whether a script can be launched, but does not answer {@code init}. If so, adds a note that says why. */
    private boolean isModuleScript(FoundProgram script) throws InterruptedException {
        StartChecker.Result start = startChecker.check(script);
        if (start.answers()) {
            return false;
        }
        if (startProblems.checkCommand(script).isPresent()) {
            return false; // it stays a candidate, so that its test reports why it cannot run
        }
        notes.addReplaced(script, start);
        return true;
    }

    /**
     * Whether the package of a Go file serves some workloads, but not the one that the file is named after. If so, adds
     * a note. A package often keeps the files of earlier challenges, which its main function no longer calls.
     */
    private boolean isUnusedGoFile(Candidate candidate) throws InterruptedException {
        List<String> served = workloadsOfPackage(candidate.program());
        if (served.isEmpty() || served.contains(candidate.workload())) {
            return false;
        }
        String reason = "the program of its package does not answer requests of %s.".formatted(candidate.workload());
        notes.addAbout(List.of(candidate.program()), "was not tested: " + reason);
        return true;
    }

    private List<String> workloadsOfPackage(FoundProgram goFile) throws InterruptedException {
        Path folder = goFile.file().getParent();
        if (!workloadsByGoPackage.containsKey(folder)) {
            List<String> workloads =
                    workloadDetector.detectAll(List.of(goFile)).stream()
                            .flatMap(detection -> detection.workloads().stream())
                            .toList();
            workloadsByGoPackage.put(folder, workloads);
        }
        return workloadsByGoPackage.get(folder);
    }
}
