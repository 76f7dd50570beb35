package bench.course.discover;

import module java.base;
import bench.base.Context;
import bench.course.discover.Candidate.Evidence;
import bench.program.StaleBinary;
import bench.program.discover.FoundProgram;
import bench.program.discover.FoundProgram.Kind;
import bench.program.discover.NodeRecognizer;

/**
 * Writes the notes that explain to the user which programs of a repository were chosen for testing: why a node was left
 * out, and what is unusual about a chosen one. In all methods, {@code chosen} holds the programs that got a level.
 */
record ChoiceExplainer(
        Context context, ToolBuilds toolBuilds, BuildFailures buildFailures, StartChecker startChecker, Notes notes) {

    /** Notes the nodes that got no level. */
    void noteUnchosenNodes(List<Candidate> candidates, Set<FoundProgram> chosen) throws InterruptedException {
        Map<String, Set<FoundProgram>> byReason = new LinkedHashMap<>();
        for (Candidate candidate : candidates) {
            if (chosen.contains(candidate.program()) || !isSeparateNode(candidate, chosen)) {
                continue;
            }
            String reason =
                    candidate.levels().isEmpty()
                            ? "no challenge of fly.io has its workload."
                            : "other programs were chosen for its levels.";
            byReason.computeIfAbsent(reason, _ -> new LinkedHashSet<>()).add(candidate.program());
        }
        byReason.forEach((reason, programs) -> notes.addAbout(List.copyOf(programs), "was not tested: " + reason));
    }

    /**
     * Whether a candidate is a node of its own, and not just a build, a start script or a module of a chosen program.
     * If nothing else settles the question, the candidate is started.
     */
    private boolean isSeparateNode(Candidate candidate, Set<FoundProgram> chosen) throws InterruptedException {
        FoundProgram program = candidate.program();
        if (!NodeRecognizer.isLikelyNode(program)) {
            return false;
        }
        boolean isBuildOrStartScript = candidate.language().isEmpty() && candidate.evidence() != Evidence.PROBE;
        if (isBuildOrStartScript || program.isStartedThroughAny(chosen)) {
            return false;
        }
        return program.kind() == Kind.ENTRY_POINT || startChecker.check(program).answersInit();
    }

    /** Notes the chosen binaries that are older than their sources. */
    void noteStaleBinaries(Set<FoundProgram> chosen) {
        for (FoundProgram program : chosen) {
            StaleBinary.warning(program.file(), context).ifPresent(notes::add);
        }
    }

    /**
     * Returns the sources that have a main function, need a build, and were not chosen. Returns none if any chosen
     * program is ready to run, because that program may have been built from these sources.
     */
    List<FoundProgram> unbuiltSourcesToReport(List<FoundProgram> programs, Set<FoundProgram> chosen) {
        if (chosen.stream().anyMatch(program -> program.kind() != Kind.UNBUILT)) {
            return List.of();
        }
        return programs.stream()
                .filter(program -> !chosen.contains(program) && NodeRecognizer.isUnbuiltMain(program))
                .filter(program -> buildFailures.errorOf(program).isEmpty()) // a failed build has its own note
                .toList();
    }

    /** Notes that these sources were not tested, because no program was built from them. */
    void noteUnbuilt(List<FoundProgram> sources) {
        for (FoundProgram source : sources) {
            String reason =
                    toolBuilds.hasTriedToBuild(source)
                            ? "its project builds, but into no program that starts by itself, "
                                    + "such as a jar with a main class."
                            : "build it first.";
            notes.add(context.shown(source.file()) + " was not tested: " + reason);
        }
    }

    /** Notes the programs whose usual command fails, but which work with another one. */
    void noteAlternativeCommands(Set<FoundProgram> chosen) {
        Map<String, List<FoundProgram>> byError = new LinkedHashMap<>();
        for (FoundProgram program : chosen) {
            StartChecker.Result start = startChecker.cachedResult(program);
            if (start.answersInit() && start.error().isPresent()) {
                byError.computeIfAbsent(start.error().get(), _ -> new ArrayList<>()).add(program);
            }
        }

        String statement = "was started in another way, because its usual command ";
        byError.forEach((error, programs) -> notes.addAbout(programs, statement + error));
    }
}
