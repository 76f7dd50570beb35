package bench.cli.scorecard;

import module java.base;
import bench.base.Context;
import bench.cli.course.Catalogue.Challenge;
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

    /** What to give {@code --bin} in the person's folder. */
    String binIn(Path folder) throws IOException {
        String top = folder.toRealPath().toString();
        List<String> relative = words.stream().map(word -> word.equals(top) ? "."
                : word.startsWith(top + "/") ? word.substring(top.length() + 1)
                : word.replace('"' + top, "\".")).toList(); // a path in the code behind python3 -c
        return relative.size() == 1 ? relative.getFirst() : ShellWords.join(relative);
    }

    /** The arguments of the command that tests it at a level, in the person's folder. */
    List<String> challenge(Challenge level, Path folder) throws IOException {
        return words.size() == 1 ? List.of("challenge", level.level(), binIn(folder))
                : List.of("challenge", level.level(), "--bin", binIn(folder));
    }

    /**
     * The programs in a folder whose names say what they are for. Unlike {@link SubmissionFinder}, this builds and
     * starts nothing.
     */
    public static List<Submission> in(Context context, Path folder, boolean isDeep) throws IOException {
        Path top = folder.toAbsolutePath().normalize();
        List<Candidate> candidates = new ArrayList<>();
        for (Found program : ProgramFinder.in(top, isDeep, context)) {
            Candidate.byName(context.home(), top, program).ifPresent(candidates::add);
        }
        return of(top, Candidate.assign(candidates));
    }

    static List<Submission> of(Path top, Map<Found, List<Challenge>> levels) {
        return levels.keySet().stream().map(program -> new Submission(shown(top, program), program.file(),
                program.words(), levels.get(program))).sorted(Comparator.comparing(Submission::shown)).toList();
    }

    private static String shown(Path top, Found program) {
        String path = top.relativize(program.file()).toString();
        return program.name().equals(program.file().getFileName().toString()) ? path : path + " " + program.name();
    }
}
