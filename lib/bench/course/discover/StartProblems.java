package bench.course.discover;

import module java.base;
import bench.base.Context;
import bench.program.BinParser;
import bench.program.BuildException;
import bench.program.discover.FoundProgram;

/** Explains to the user why a program that was found in a repository cannot be built or launched. */
record StartProblems(Context context) {

    /** Matches the prefixes {@code --bin: }, an option that the user has not typed, and Go's {@code # package} line. */
    private static final Pattern IRRELEVANT_PREFIX = Pattern.compile("^(--bin: |# \\S+\n)");

    /**
     * Returns why a program's command is unusable, for example because its interpreter is missing, or empty if the
     * command looks fine. The program is not started, but a binary is made executable first.
     */
    Optional<String> checkCommand(FoundProgram program) {
        try {
            StartChecker.restoreExecutableBit(program);
            BinParser.parse(Submission.bin(program.commandLine()), context);
            return Optional.empty();
        } catch (BuildException e) {
            return Optional.of(describe(e));
        }
    }

    /** Returns the message of an exception from building or starting a program, in the form to show to the user. */
    String describe(Exception problem) {
        return context.shown(IRRELEVANT_PREFIX.matcher(problem.getMessage()).replaceFirst(""));
    }
}
