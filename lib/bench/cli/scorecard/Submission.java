package bench.cli.scorecard;

import module java.base;
import bench.base.Context;
import bench.cli.course.Catalogue.Challenge;
import bench.cli.course.Catalogue;
import bench.cli.course.OwnTest;
import bench.program.ShellWords;
import bench.program.discover.ProgramFinder.Found;
import bench.program.discover.ProgramFinder;

/**
 * A program that somebody has written for some levels.
 *
 * @param shown its path in the person's folder
 * @param words what starts it, with absolute paths
 */
public record Submission(String shown, Path file, List<String> words, List<Challenge> levels) {

    /** Such a program is called after its folder. If there are several, the first of these is the program. */
    private static final List<String> GENERAL = List.of("main", "__main__", "index", "app", "program", "server",
            "start", "run", "solution", "node", "cli");

    /** A program that belongs to a workload. */
    private record Candidate(Found program, String workload, Path named, int depth) {

        /** Programs are many, and the sources of what was built lie beside it. The first is the one that is meant. */
        private static final Comparator<Candidate> ORDER = Comparator
                .comparing((Candidate each) -> each.program.sign())
                .thenComparing(Candidate::depth);
    }

    /** Gives a compiled program back the run bit that it loses in many a download. */
    void makeExecutable() {
        if (words.size() == 1 && Files.isRegularFile(file) && !Files.isExecutable(file)) {
            file.toFile().setExecutable(true); // if it may not, the test says what is missing
        }
    }

    /** What to give {@code --bin} in any folder. */
    String bin() {
        return words.size() == 1 ? words.getFirst() : ShellWords.join(words);
    }

    /** The command that tests it at a level, to be typed in this folder. */
    List<String> challenge(Challenge level, Path folder) {
        String top = folder.toAbsolutePath().normalize() + "/";
        List<String> typed = words.stream().map(word -> word.startsWith(top) ? word.substring(top.length()) : word)
                .toList();
        return typed.size() == 1 ? List.of("challenge", level.level(), typed.getFirst())
                : List.of("challenge", level.level(), "--bin", ShellWords.join(typed));
    }

    /** Those in somebody's folder, or only those that lie there and not deeper. */
    public static List<Submission> in(Context context, Path folder, boolean isDeep) throws IOException {
        Path top = folder.toAbsolutePath().normalize();
        Map<String, List<Candidate>> byWorkload = new TreeMap<>();
        for (Found program : ProgramFinder.in(top, isDeep, context)) {
            candidate(context.home(), top, program).ifPresent(each ->
                    byWorkload.computeIfAbsent(each.workload, _ -> new ArrayList<>()).add(each));
        }
        return byWorkload.entrySet().stream().flatMap(entry -> {
            List<Challenge> levels = Catalogue.challenges().stream()
                    .filter(level -> level.workload().equals(entry.getKey())).toList();
            return levels.isEmpty() ? Stream.of() : meant(entry.getValue()).map(each -> new Submission(
                    shown(top, each.program), each.program.file(), each.program.words(), levels));
        }).sorted(Comparator.comparing(Submission::shown)).toList();
    }

    private static String shown(Path top, Found program) {
        String path = top.relativize(program.file()).toString();
        return program.name().equals(program.file().getFileName().toString()) ? path : path + " " + program.name();
    }

    /** Of a workload's programs, the surest and the nearest to the top; a build in two folders counts once. */
    private static Stream<Candidate> meant(List<Candidate> candidates) {
        Candidate first = Collections.min(candidates, Candidate.ORDER);
        Map<Object, Candidate> one = new LinkedHashMap<>();
        candidates.stream().filter(each -> Candidate.ORDER.compare(each, first) == 0).forEach(each ->
                one.merge(each.named.equals(each.program.file()) ? each.program.name() : each.named, each,
                        Submission::better));
        return one.values().stream();
    }

    /** Of two with the same name, the one that is more likely to be the program, or else the newer build. */
    private static Candidate better(Candidate one, Candidate other) {
        int first = rank(one.program);
        int second = rank(other.program);
        return first != second ? first < second ? one : other
                : one.program.file().toFile().lastModified() >= other.program.file().toFile().lastModified()
                        ? one : other;
    }

    /** Finds its workload in its test line, or in its name, or else in that of a folder around it. */
    private static Optional<Candidate> candidate(Path home, Path top, Found program) throws IOException {
        Path file = program.file();
        int depth = file.getNameCount() - top.getNameCount();
        boolean isNamed = program.name().equals(file.getFileName().toString());
        Optional<String> own = isNamed ? OwnTest.workload(home, file)
                : OwnTest.workloadInName(home, Path.of(program.name()));
        if (own.isPresent()) {
            return Optional.of(new Candidate(program, own.get(), file, depth));
        }
        if (!isNamed || rank(program) == GENERAL.size() && program.name().contains(".")) {
            return Optional.empty(); // it may be a part of one
        }
        for (Path folder = file.getParent(); folder.startsWith(top); folder = folder.getParent()) {
            Optional<String> workload = OwnTest.workloadInName(home, folder);
            if (workload.isPresent()) {
                return Optional.of(new Candidate(program, workload.get(), folder, depth));
            }
        }
        return Optional.empty();
    }

    private static int rank(Found program) {
        int rank = GENERAL.indexOf(program.name().replaceFirst("\\.\\w+$", "").toLowerCase(Locale.ROOT));
        return rank < 0 ? GENERAL.size() : rank;
    }
}
