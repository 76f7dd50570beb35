package bench.course.discover;

import module java.base;
import bench.base.Context;
import bench.course.Catalogue.Challenge;
import bench.program.ExecDiagnostics;
import bench.program.discover.FoundProgram;
import bench.program.discover.FoundProgram.Kind;
import bench.program.discover.NodeRecognizer;

/**
 * Decides which programs of a repository are tested at each level.
 *
 * <p>It begins with the choice that {@link CandidateRanking} makes from names, and corrects it in two ways. A winner
 * that cannot run by itself is replaced by a rival that works. And solutions in different languages are all tested.
 *
 * @param notes gets a sentence for each winner that is replaced
 */
record LevelAssigner(Context context, StartChecker startChecker, Notes notes) {

    /** Matches the errors of a jar that lacks its dependencies. */
    private static final Pattern MISSING_CLASS = Pattern.compile("NoClassDefFound|Unable to initialize main class");

    /** Matches the file names of start scripts: those without an extension, and those of shell scripts. */
    private static final Pattern START_SCRIPT_NAME = Pattern.compile("[^.]*|.*\\.(ba)?sh");

    /** Returns a modifiable map from each program that should be tested to its levels. */
    Map<FoundProgram, List<Challenge>> assign(List<Candidate> candidates) throws InterruptedException {
        List<Candidate> remaining = replaceBrokenWinners(candidates);
        Map<FoundProgram, List<Challenge>> levels = CandidateRanking.assignLevels(remaining);

        List<String> languages =
                remaining.stream().flatMap(candidate -> candidate.language().stream()).distinct().toList();
        for (String language : languages) {
            levels.putAll(assignWithinLanguage(language, remaining, levels));
        }
        return levels;
    }

    /**
     * Starts the winners of the ranking, and returns the candidates without those winners that cannot run by themselves
     * and have a working rival. For example, {@code echo.sh} may outrank {@code src/echo.py}, but fail because it has a
     * path of its author's machine. It is then dropped with a note, so that the next ranking chooses the Python script.
     */
    private List<Candidate> replaceBrokenWinners(List<Candidate> candidates) throws InterruptedException {
        Set<FoundProgram> winners = CandidateRanking.assignLevels(candidates).keySet();
        checkStarts(winners);

        List<Candidate> replaceable =
                candidates.stream()
                        .filter(candidate -> winners.contains(candidate.program()))
                        .filter(winner -> isReplaceable(winner.program()))
                        .toList();
        checkStarts(programsCompetingWith(replaceable, candidates));

        List<Candidate> remaining = new ArrayList<>(candidates);
        for (Candidate winner : replaceable) {
            List<Candidate> rivals = candidates.stream().filter(winner::competesWith).toList();
            boolean hasWorkingRival = rivals.stream().map(Candidate::program).anyMatch(this::works);
            if (!hasWorkingRival) {
                continue;
            }
            remaining.remove(winner);
            notes.addReplaced(winner.program(), startChecker.cachedResult(winner.program()));

            // A runner-up that does not work either must not inherit the winner's levels.
            List<Candidate> brokenRunnersUp =
                    rivals.stream()
                            .filter(rival -> !winners.contains(rival.program()) && !works(rival.program()))
                            .toList();
            remaining.removeAll(brokenRunnersUp);
        }
        return remaining;
    }

    /** Returns the programs of those candidates that have a level in common with any of the winners. */
    private static List<FoundProgram> programsCompetingWith(List<Candidate> winners, List<Candidate> candidates) {
        return candidates.stream()
                .filter(candidate -> winners.stream().anyMatch(candidate::competesWith))
                .map(Candidate::program)
                .toList();
    }

    /**
     * Whether a program may be replaced by a rival: it is a library, a jar without its dependencies, or a start script
     * that fails at once. Any other program that crashes is not replaced, because its rival may be an old attempt.
     */
    private boolean isReplaceable(FoundProgram program) {
        StartChecker.Result start = startChecker.cachedResult(program);
        if (start.isLibrary()) {
            return true;
        }
        Optional<String> error = start.error();
        if (start.answersInit() || error.isEmpty()) {
            return false;
        }
        return isStartScript(program.file()) || MISSING_CLASS.matcher(error.get()).find();
    }

    private static boolean isStartScript(Path file) {
        return START_SCRIPT_NAME.matcher(file.getFileName().toString()).matches() && !ExecDiagnostics.isNative(file);
    }

    /**
     * Repeats the ranking without the rivals in other languages, and returns the working nodes in this language that
     * gain levels that way. A node in another language is a solution of its own, and not an old attempt.
     *
     * @param assigned the levels that each program has so far
     */
    private Map<FoundProgram, List<Challenge>> assignWithinLanguage(
            String language, List<Candidate> candidates, Map<FoundProgram, List<Challenge>> assigned)
            throws InterruptedException {
        Predicate<Candidate> isInLanguage = candidate -> candidate.language().equals(Optional.of(language));
        List<FoundProgram> programsInLanguage =
                candidates.stream().filter(isInLanguage).map(Candidate::program).toList();

        // A binary or a start script still competes, because it may stand for a source in this language.
        List<Candidate> competitors =
                candidates.stream().filter(isInLanguage.or(candidate -> candidate.language().isEmpty())).toList();
        Map<FoundProgram, List<Challenge>> ranked = CandidateRanking.assignLevels(competitors);

        Map<FoundProgram, List<Challenge>> gainers = new LinkedHashMap<>();
        ranked.forEach((program, levels) -> {
            boolean gainsLevels = !levels.equals(assigned.get(program));
            if (programsInLanguage.contains(program) && gainsLevels && NodeRecognizer.isLikelyNode(program)) {
                gainers.put(program, levels);
            }
        });

        checkStarts(gainers.keySet());
        gainers.keySet().removeIf(program -> !works(program));
        return gainers;
    }

    /** Whether a program is known to answer {@code init}, or is assumed to because the bench builds it. */
    private boolean works(FoundProgram program) {
        return isBuiltByBench(program) || startChecker.cachedResult(program).answersInit();
    }

    /**
     * Whether this is a Go program or a JBang script, which the bench builds itself. Such a program is not started
     * here, because its test gives a better diagnosis.
     */
    private static boolean isBuiltByBench(FoundProgram program) {
        return program.kind() != Kind.UNBUILT && (program.isGo() || program.name().endsWith(".java"));
    }

    /** Tries to start the programs that need no build, so that {@link StartChecker#cachedResult} has their results. */
    private void checkStarts(Collection<FoundProgram> programs) throws InterruptedException {
        List<FoundProgram> readyToStart =
                programs.stream()
                        .distinct()
                        .filter(program -> program.kind() != Kind.UNBUILT && !isBuiltByBench(program))
                        .toList();
        ParallelProbes.run(context, "starting the programs", readyToStart, startChecker::check);
    }
}
