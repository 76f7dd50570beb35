package bench.course.discover;

import module java.base;
import bench.base.Context;
import bench.course.Catalogue.Challenge;
import bench.program.ShellWords;
import bench.program.discover.FoundProgram;
import bench.program.discover.ProgramFinder;

/**
 * A program in somebody's repository, together with the levels on which it is to be tested.
 *
 * @param shown   the name to show for the program: its path relative to the repository
 * @param file    the program's file, or the folder of a Go package
 * @param command   the command that starts the program, with absolute paths
 * @param refusal why the program cannot be run, if that is known before any test
 * @param isUntouchedStarter whether the program is a starter that nobody has worked on. It gets no test
 */
public record Submission(
        String shown,
        Path file,
        List<String> command,
        List<Challenge> levels,
        Optional<String> refusal,
        boolean isUntouchedStarter) {

    /** Creates the submission of a program that has work in it. */
    public Submission(String shown, Path file, List<String> command, List<Challenge> levels, Optional<String> refusal) {
        this(shown, file, command, levels, refusal, /* isUntouchedStarter= */ false);
    }

    static Submission ofUntouchedStarter(Path top, FoundProgram starter, List<Challenge> levels) {
        String shown = starter.labelWithPath(top.relativize(starter.file()));
        return new Submission(
                shown, starter.file(), starter.commandLine(), levels, Optional.empty(), /* isUntouchedStarter= */ true);
    }

    /** Returns the value of {@code --bin} that starts this program from any working directory. */
    public String bin() {
        return bin(command);
    }

    /** Returns a command as the value of {@code --bin}. A single path needs no shell quoting. */
    static String bin(List<String> command) {
        return command.size() == 1 ? command.getFirst() : ShellWords.join(command);
    }

    /** Returns the value of {@code --bin} that starts this program from the given repository, with relative paths. */
    public String binRelativeTo(Path folder) throws IOException {
        String top = folder.toRealPath().toString();
        return bin(command.stream().map(argument -> relativize(argument, top)).toList());
    }

    /** Makes the absolute paths in one argument of a command relative to the folder {@code top}. */
    private static String relativize(String argument, String top) {
        if (argument.equals(top)) {
            return ".";
        }
        if (argument.startsWith(top + "/")) {
            return argument.substring(top.length() + 1);
        }
        // The path may be inside the argument: quoted in the code for python3 -c, or after PYTHONPATH=.
        return argument.replace('"' + top, "\".").replace("=" + top, "=.");
    }

    /**
     * Returns the arguments after {@code maelstrom} that test this program on a level, from the given repository. An
     * example is {@code challenge 3b broadcast.py}. A command with several arguments is passed with {@code --bin}.
     */
    public List<String> challengeArguments(Challenge level, Path folder) throws IOException {
        return command.size() == 1
                ? List.of("challenge", level.level(), binRelativeTo(folder))
                : List.of("challenge", level.level(), "--bin", binRelativeTo(folder));
    }

    /**
     * Returns the programs in a folder whose names say what they are for. Unlike {@link SubmissionFinder}, this builds
     * and starts nothing.
     *
     * @param isDeep whether to search the subfolders too
     */
    public static List<Submission> findByNames(Context context, Path folder, boolean isDeep) throws IOException {
        Path top = folder.toAbsolutePath().normalize();
        CandidateFactory factory = new CandidateFactory(context.home(), top);
        List<Candidate> candidates = new ArrayList<>();
        for (FoundProgram program : ProgramFinder.findInRepository(top, isDeep, context)) {
            factory.fromNames(program).ifPresent(candidates::add);
        }

        Map<FoundProgram, String> noRefusals = Map.of();
        return listOf(top, CandidateRanking.assignLevels(candidates), noRefusals);
    }

    /**
     * Returns a submission for each program that has levels, sorted by the name to show.
     *
     * @param top      the root of the repository
     * @param refusals the reason for each program that cannot be run
     */
    static List<Submission> listOf(
            Path top, Map<FoundProgram, List<Challenge>> levels, Map<FoundProgram, String> refusals) {
        List<Submission> submissions = new ArrayList<>();
        for (FoundProgram program : levels.keySet()) {
            String shown = program.labelWithPath(top.relativize(program.file()));
            Optional<String> refusal = Optional.ofNullable(refusals.get(program));
            submissions.add(new Submission(shown, program.file(), program.commandLine(), levels.get(program), refusal));
        }
        return submissions.stream().sorted(Comparator.comparing(Submission::shown)).toList();
    }
}
