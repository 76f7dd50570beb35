package bench.course.discover;

import module java.base;
import bench.course.Catalogue.Challenge;
import bench.course.Starter;
import bench.course.WorkloadPage;
import bench.program.Program.GoPackage;
import bench.program.discover.FoundProgram;
import bench.program.go.GoSource;

/**
 * Collects the {@linkplain Starter#isUntouched untouched starters} of a repository. They are set aside before levels
 * are assigned, so that a starter is never started, and never takes a level from a program with work in it.
 */
final class UntouchedStarters {

    private final CandidateFactory candidateFactory;
    private final Map<FoundProgram, List<Challenge>> levelsByStarter = new LinkedHashMap<>();

    UntouchedStarters(CandidateFactory candidateFactory) {
        this.candidateFactory = candidateFactory;
    }

    /** Keeps the untouched starters among these programs, and returns the others. */
    List<FoundProgram> setAside(List<FoundProgram> programs) throws IOException {
        List<FoundProgram> others = new ArrayList<>();
        for (FoundProgram program : programs) {
            Optional<Candidate> candidate = candidateFactory.fromNames(program);
            if (candidate.isPresent() && isUntouched(candidate.get())) {
                levelsByStarter.put(program, candidate.get().levels());
            } else {
                others.add(program);
            }
        }
        return others;
    }

    private static boolean isUntouched(Candidate candidate) throws IOException {
        Optional<WorkloadPage> page = WorkloadPage.of(candidate.workload());
        if (page.isEmpty() || candidate.levels().isEmpty()) {
            return false;
        }
        List<Path> sources = sourcesOf(candidate.program());
        return sources.size() == 1 && Starter.isUntouched(sources.getFirst(), page.get());
    }

    /** Returns a program's source files. A Go program may have its work in another file of its package. */
    private static List<Path> sourcesOf(FoundProgram program) {
        Path source = program.source();
        Path fileOrPackage = source.toString().endsWith(".go") ? GoSource.programPath(source) : source;
        return Files.isDirectory(fileOrPackage) ? GoPackage.filesIn(fileOrPackage) : List.of(fileOrPackage);
    }

    /**
     * Returns a submission for each starter, with those of its levels that no tested program has.
     *
     * @param top the root of the repository
     */
    List<Submission> submissionsBeside(List<Submission> tested, Path top) {
        List<Challenge> taken = tested.stream().flatMap(program -> program.levels().stream()).toList();
        List<Submission> submissions = new ArrayList<>();
        levelsByStarter.forEach((starter, levels) -> {
            List<Challenge> left = levels.stream().filter(level -> !taken.contains(level)).toList();
            if (!left.isEmpty()) {
                submissions.add(Submission.ofUntouchedStarter(top, starter, left));
            }
        });
        return submissions;
    }
}
