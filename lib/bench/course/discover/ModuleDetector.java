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

    /** What a file that is named after a workload turns out to be. */
    private enum Role {
        /** It is a program of its own, or nothing shows that it is not. */
        PROGRAM,
        /** It cannot run by itself, and another program serves its workload. */
        MODULE,
        /** It can be launched but does not answer {@code init}, and another program serves its workload. */
        UNRESPONSIVE_SCRIPT,
        /**
         * Its Go package serves only other workloads. A package often keeps the files of earlier challenges, which its
         * main function no longer calls.
         */
        UNUSED_GO_FILE
    }

    ModuleDetector(
            StartChecker startChecker, StartProblems startProblems, WorkloadDetector workloadDetector, Notes notes) {
        this.startChecker = startChecker;
        this.startProblems = startProblems;
        this.workloadDetector = workloadDetector;
        this.notes = notes;
    }

    /**
     * Returns the candidates that are not just modules. This may start programs, and adds a note for each candidate
     * that is dropped because of how it behaves when it is started.
     *
     * @param named  the candidates whose workloads come from their names
     * @param probed the candidates whose workloads were found by starting them
     */
    List<Candidate> dropModules(Collection<Candidate> named, List<Candidate> probed) throws InterruptedException {
        List<Candidate> kept = new ArrayList<>();
        for (Candidate candidate : named) {
            FoundProgram program = candidate.program();
            boolean isServedByOther = probed.stream().anyMatch(other -> other.workload().equals(candidate.workload()));
            Role role = program.isGo() ? examineGo(candidate, isServedByOther) : examineOther(program, isServedByOther);
            switch (role) {
                case PROGRAM -> kept.add(candidate);
                case MODULE -> {}
                case UNRESPONSIVE_SCRIPT -> notes.addReplaced(program, startChecker.cachedResult(program));
                case UNUSED_GO_FILE -> noteUnusedGoFile(candidate);
            }
        }
        return kept;
    }

    /** @param isServedByOther whether a probed program serves the workload that this candidate is named after */
    private Role examineGo(Candidate candidate, boolean isServedByOther) throws InterruptedException {
        Path file = candidate.program().file();
        if (Files.isDirectory(file) || GoSource.hasMain(file)) {
            return Role.PROGRAM;
        }
        if (isServedByOther) {
            return Role.MODULE;
        }

        List<String> served = workloadsOfPackage(candidate.program());
        boolean servesOnlyOtherWorkloads = !served.isEmpty() && !served.contains(candidate.workload());
        return servesOnlyOtherWorkloads ? Role.UNUSED_GO_FILE : Role.PROGRAM;
    }

    /** @param isServedByOther whether a probed program serves the workload that this program is named after */
    private Role examineOther(FoundProgram program, boolean isServedByOther) throws InterruptedException {
        if (!isServedByOther) {
            return Role.PROGRAM;
        }
        return switch (program.kind()) {
            case ENTRY_POINT -> Role.PROGRAM;
            case SCRIPT_OR_MODULE -> examineByStarting(program);
            case UNBUILT -> Role.MODULE;
        };
    }

    /** Starts a script that may be only a module, and classifies it by whether it answers {@code init}. */
    private Role examineByStarting(FoundProgram script) throws InterruptedException {
        if (startChecker.check(script).answersInit()) {
            return Role.PROGRAM;
        }
        if (startProblems.checkCommand(script).isPresent()) {
            return Role.PROGRAM; // it stays a candidate, so that its test reports why it cannot run
        }
        return Role.UNRESPONSIVE_SCRIPT;
    }

    private void noteUnusedGoFile(Candidate candidate) {
        String reason = "the program of its package does not answer requests of %s.".formatted(candidate.workload());
        notes.addAbout(List.of(candidate.program()), "was not tested: " + reason);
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
