package bench.course.discover;

import module java.base;
import bench.course.Catalogue.Challenge;
import bench.course.Catalogue;
import bench.course.OwnTest;
import bench.program.discover.ProgramFinder.Found;
import bench.program.discover.ProgramFinder.Sign;

/**
 * A program that may be the solution for some levels of a workload.
 *
 * @param namedBy the file or folder whose name gives the workload; the program's file if it was probed
 * @param depth   how far below the person's folder the program is
 */
record Candidate(Found program, String workload, List<Challenge> levels, Evidence evidence, Path namedBy, int depth) {

    /** What ties a program to its levels, from the most specific to the least. */
    enum Evidence {
        LEVEL_IN_NAME,
        WORKLOAD_IN_NAME,
        PROBE
    }

    /** Such a program is named after its folder. If a folder has several, the first in this list is the program. */
    private static final List<String> GENERIC_NAMES =
            List.of("main", "__main__", "index", "app", "program", "server", "start", "run", "solution", "node", "cli");

    /** Sources lie beside what was built from them, and old attempts lie in deeper folders. */
    private static final Comparator<Candidate> PREFERENCE =
            Comparator.comparing((Candidate each) -> each.program.sign() == Sign.UNBUILT)
                    .thenComparing(Candidate::evidence)
                    .thenComparing(each -> each.program.sign())
                    .thenComparing(Candidate::depth);

    /** Finds a program's workload in its test line, in its name, or else in the name of a folder around it. */
    static Optional<Candidate> byName(Path home, Path top, Found program) throws IOException {
        Path file = program.file();
        boolean hasFileName = program.name().equals(file.getFileName().toString());
        Optional<String> own =
                hasFileName ? OwnTest.workload(home, file) : OwnTest.workloadInName(home, Path.of(program.name()));
        if (isPartOfChallenge(home, top, file) && own.equals(OwnTest.workloadInName(home, file))) {
            own = OwnTest.workloadInName(home, file.getParent());
        }
        if (own.isPresent()) {
            return Optional.of(of(top, program, own.get(), Evidence.WORKLOAD_IN_NAME, file));
        }
        if (!hasFileName || rank(program) == GENERIC_NAMES.size() && program.name().contains(".")) {
            return Optional.empty(); // it may be a module of a program
        }
        return byFolder(home, top, program);
    }

    /**
     * The same program for a later challenge that a folder around it names. People begin a challenge with a copy of
     * an earlier one, and keep its name, as in {@code broadcast/target/debug/echo}.
     */
    Optional<Candidate> asCopy(Path home, Path top) throws IOException {
        return byFolder(home, top, program).filter(copy -> !copy.namedBy.equals(top) && copy.order() > order());
    }

    private int order() {
        return Catalogue.levels().stream().map(Challenge::workload).toList().indexOf(workload);
    }

    private static Optional<Candidate> byFolder(Path home, Path top, Found program) throws IOException {
        for (Path folder : folders(top, program)) {
            Optional<String> workload = OwnTest.workloadInName(home, folder);
            if (workload.isPresent() && !isPartOfChallenge(home, top, folder)) {
                return Optional.of(of(top, program, workload.get(), Evidence.WORKLOAD_IN_NAME, folder));
            }
        }
        return Optional.empty();
    }

    /** The name {@code part5} means Kafka, except in a folder such as {@code broadcast}. */
    private static boolean isPartOfChallenge(Path home, Path top, Path path) throws IOException {
        return LevelNames.PART.matcher(String.valueOf(path.getFileName())).matches()
                && path.getNameCount() > top.getNameCount() + 1
                && OwnTest.workloadInName(home, path.getParent()).isPresent();
    }

    /** A program that has answered the requests of this workload. */
    static Candidate probed(Path top, Found program, String workload) {
        return of(top, program, workload, Evidence.PROBE, program.file());
    }

    private static Candidate of(Path top, Found program, String workload, Evidence evidence, Path namedBy) {
        // The top folder's name may be "glomers-c". It counts only if it names the workload or a level's number.
        Stream<String> folders =
                folders(top, program).stream()
                        .filter(folder -> !folder.equals(top) || namedBy.equals(top) || hasLevelNumber(folder))
                        .map(folder -> String.valueOf(folder.getFileName()));
        List<Challenge> named = LevelNames.in(Stream.concat(Stream.of(program.name()), folders).toList(), workload);
        return new Candidate(
                program,
                workload,
                named.isEmpty() ? LevelNames.allOf(workload) : named,
                named.isEmpty() ? evidence : Evidence.LEVEL_IN_NAME,
                namedBy,
                program.file().getNameCount() - top.getNameCount());
    }

    private static boolean hasLevelNumber(Path folder) {
        return String.valueOf(folder.getFileName()).matches("(.*[^0-9a-zA-Z])?(ch|challenge)?0?[356][a-e].*");
    }

    /** The folders around the program's source, from the inside out. */
    private static List<Path> folders(Path top, Found program) {
        return Stream.iterate(
                        program.source().getParent(),
                        folder -> folder != null && folder.startsWith(top),
                        Path::getParent)
                .toList();
    }

    /** Gives each level to the best candidates for it. Returns the levels of each program that gets any. */
    static Map<Found, List<Challenge>> assign(List<Candidate> candidates) {
        Map<Found, List<Challenge>> levels = new LinkedHashMap<>();
        for (Challenge level : Catalogue.challenges()) {
            List<Candidate> rivals =
                    candidates.stream()
                            .filter(each -> each.levels.contains(level))
                            .filter(each -> !each.isSuperseded(level, levels.getOrDefault(each.program, List.of())))
                            .sorted(PREFERENCE)
                            .toList();
            Map<Object, Candidate> best = new LinkedHashMap<>();
            rivals.stream()
                    .takeWhile(each -> PREFERENCE.compare(each, rivals.getFirst()) == 0)
                    .forEach(each -> best.merge(each.identity(), each, Candidate::better));
            best.values().forEach(each -> levels.computeIfAbsent(each.program, _ -> new ArrayList<>()).add(level));
        }
        return levels;
    }

    /** A program named {@code broadcast} that got 3a, but lost 3b to {@code multi-broadcast}, is for one node only. */
    private boolean isSuperseded(Challenge level, List<Challenge> won) {
        return evidence == Evidence.WORKLOAD_IN_NAME
                && levels.indexOf(level) > 1
                && won.equals(List.of(levels.getFirst()));
    }

    /** Empty for a binary, a start script or a manifest, which may stand for a source in any language. */
    Optional<String> language() {
        String extension = program.source().getFileName().toString().replaceFirst("^[^.]*$|.*\\.", "");
        return Optional.ofNullable(
                switch (program.isGo() ? "go" : extension) {
                    case "go" -> "Go";
                    case "rs" -> "Rust";
                    case "py" -> "Python";
                    case "rb" -> "Ruby";
                    case "java", "jar" -> "Java";
                    case "js", "mjs", "cjs", "ts" -> "JavaScript";
                    default -> null;
                });
    }

    boolean competesWith(Candidate other) {
        return !Collections.disjoint(levels, other.levels);
    }

    /** Equal for two builds of one program, and for the files of one program's folder. */
    private Object identity() {
        Path file = program.file();
        if (namedBy.equals(file)) {
            return program.name();
        }
        boolean standsForFolder =
                !Files.isDirectory(file) && (rank(program) < GENERIC_NAMES.size() || file.getParent().equals(namedBy));
        return standsForFolder ? file.getParent() : namedBy.resolve(program.name());
    }

    /** Of two with the same identity, the one that is more likely to be the program, or else the newer build. */
    private static Candidate better(Candidate one, Candidate other) {
        return BinaryOperator.minBy(
                        Comparator.comparingInt((Candidate each) -> rank(each.program))
                                .thenComparingLong(each -> -each.program.file().toFile().lastModified()))
                .apply(one, other);
    }

    private static int rank(Found program) {
        int rank = GENERIC_NAMES.indexOf(program.name().replaceFirst("\\.\\w+$", "").toLowerCase(Locale.ROOT));
        return rank < 0 ? GENERIC_NAMES.size() : rank;
    }
}
