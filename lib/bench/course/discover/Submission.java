package bench.course.discover;

import module java.base;
import bench.base.Context;
import bench.course.Catalogue.Challenge;
import bench.program.ShellWords;
import bench.program.discover.ProgramFinder.Found;
import bench.program.discover.ProgramFinder;

/**
 * A program that somebody has written for some levels.
 *
 * @param shown   its path in the person's folder
 * @param words   what starts it, with absolute paths
 * @param refusal why it cannot be run, if that is known before any test
 */
public record Submission(
        String shown, Path file, List<String> words, List<Challenge> levels, Optional<String> refusal) {

    /** What to give {@code --bin} in any folder. */
    public String bin() {
        return bin(words);
    }

    static String bin(List<String> words) {
        return words.size() == 1 ? words.getFirst() : ShellWords.join(words);
    }

    /** What to give {@code --bin} in the person's folder. */
    public String binIn(Path folder) throws IOException {
        String top = folder.toRealPath().toString();
        List<String> relative =
                words.stream()
                        .map(word ->
                                word.equals(top)
                                        ? "."
                                        : word.startsWith(top + "/")
                                                ? word.substring(top.length() + 1)
                                                : word.replace('"' + top, "\".").replace("=" + top, "=."))
                        .toList(); // behind python3 -c, or PYTHONPATH
        return bin(relative);
    }

    /** The arguments of the command that tests it at a level, in the person's folder. */
    public List<String> challenge(Challenge level, Path folder) throws IOException {
        return words.size() == 1
                ? List.of("challenge", level.level(), binIn(folder))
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
        return of(top, Candidate.assign(candidates), _ -> Optional.empty());
    }

    static List<Submission> of(
            Path top, Map<Found, List<Challenge>> levels, Function<Found, Optional<String>> refusal) {
        return levels.keySet().stream()
                .map(program ->
                        new Submission(
                                shown(top, program),
                                program.file(),
                                program.words(),
                                levels.get(program),
                                refusal.apply(program)))
                .sorted(Comparator.comparing(Submission::shown))
                .toList();
    }

    private static String shown(Path top, Found program) {
        return program.shownAt(top.relativize(program.file()));
    }
}
