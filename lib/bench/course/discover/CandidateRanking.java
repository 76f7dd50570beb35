package bench.course.discover;

import module java.base;
import bench.course.Catalogue;
import bench.course.Catalogue.Challenge;
import bench.course.discover.Candidate.Evidence;
import bench.program.discover.FoundProgram;
import bench.program.discover.FoundProgram.Kind;

/**
 * Chooses the programs to test at each level, when a repository has several that may be meant for it. For example,
 * {@code 3b.py} wins level 3b against {@code broadcast.py}, and {@code echo.py} wins against {@code old/echo.py}. No
 * program is started for this choice.
 */
final class CandidateRanking {

    /**
     * Sorts the best candidate first. The criteria are, in this order:
     *
     * <ol>
     *   <li>It needs no compiling. The program that was built from a source is often in the repository too.
     *   <li>The evidence for its levels is more specific.
     *   <li>It is evidently meant to be started, as a script with a shebang line is, and cannot be just a module.
     *   <li>It is nearer to the top folder. Old attempts tend to be in deeper folders.
     * </ol>
     */
    private static final Comparator<Candidate> BEST_FIRST =
            Comparator.comparing(CandidateRanking::mustBeCompiled)
                    .thenComparing(Candidate::evidence)
                    .thenComparing(candidate -> candidate.program().kind())
                    .thenComparing(Candidate::depth);

    private CandidateRanking() {}

    /**
     * Gives each level to its best candidate, or to several if they are different programs that rank the same.
     *
     * @return a modifiable map from each program that wins any level to its levels
     */
    static Map<FoundProgram, List<Challenge>> assignLevels(List<Candidate> candidates) {
        Map<FoundProgram, List<Challenge>> levelsWon = new LinkedHashMap<>();
        for (Challenge level : Catalogue.challenges()) {
            List<Candidate> rivals =
                    candidates.stream()
                            .filter(candidate -> candidate.levels().contains(level))
                            .filter(candidate -> !isForSingleNodeOnly(candidate, level, levelsWon))
                            .toList();
            for (Candidate winner : winnersAmong(rivals)) {
                levelsWon.computeIfAbsent(winner.program(), _ -> new ArrayList<>()).add(level);
            }
        }
        return levelsWon;
    }

    /**
     * Whether a candidate is excluded from the third or a later level of its workload, because it has won only the
     * first. A program named {@code broadcast} that won 3a, but lost 3b to {@code multi-broadcast}, is evidently the
     * single-node solution, and should not be tested at 3c.
     */
    private static boolean isForSingleNodeOnly(
            Candidate candidate, Challenge level, Map<FoundProgram, List<Challenge>> levelsWon) {
        List<Challenge> levels = candidate.levels();
        boolean isAfterSecondLevel = levels.indexOf(level) > 1;
        boolean wonOnlyFirstLevel = List.of(levels.getFirst()).equals(levelsWon.get(candidate.program()));
        return candidate.evidence() == Evidence.WORKLOAD_IN_NAME && isAfterSecondLevel && wonOnlyFirstLevel;
    }

    /** Returns the rivals that tie for the first place, with only one candidate for each distinct program. */
    private static Collection<Candidate> winnersAmong(List<Candidate> rivals) {
        List<Candidate> ranked = rivals.stream().sorted(BEST_FIRST).toList();
        Map<Object, Candidate> winnerByProgram = new LinkedHashMap<>();
        for (Candidate candidate : ranked) {
            if (BEST_FIRST.compare(candidate, ranked.getFirst()) != 0) {
                break;
            }
            winnerByProgram.merge(programKey(candidate), candidate, CandidateRanking::likelierEntryPoint);
        }
        return winnerByProgram.values();
    }

    /**
     * Returns a name or a path that is equal for candidates that are really the same program: two builds, such as
     * {@code debug/echo} and {@code release/echo}, or two files in one program's folder, such as {@code echo/main.py}
     * and {@code echo/node.py}.
     */
    private static Object programKey(Candidate candidate) {
        FoundProgram program = candidate.program();
        Path file = program.file();
        Path namedBy = candidate.namedBy();
        if (namedBy.equals(file)) {
            return program.name();
        }

        boolean standsForItsFolder =
                !Files.isDirectory(file) && (GenericNames.isGeneric(program) || file.getParent().equals(namedBy));
        return standsForItsFolder ? file.getParent() : namedBy.resolve(program.name());
    }

    /** Of two files of one program, returns the one whose name is more like an entry point, or else the newer one. */
    private static Candidate likelierEntryPoint(Candidate first, Candidate second) {
        int firstRank = GenericNames.rank(first.program());
        int secondRank = GenericNames.rank(second.program());
        if (firstRank != secondRank) {
            return firstRank < secondRank ? first : second;
        }
        return lastModified(first) >= lastModified(second) ? first : second;
    }

    private static long lastModified(Candidate candidate) {
        return candidate.program().file().toFile().lastModified();
    }

    private static boolean mustBeCompiled(Candidate candidate) {
        return candidate.program().kind() == Kind.UNBUILT;
    }
}
