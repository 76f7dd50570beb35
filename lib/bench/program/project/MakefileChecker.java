package bench.program.project;

import module java.base;
import bench.base.Context;
import bench.base.io.LenientText;

/**
 * Checks that running {@code make} in a user's project would only compile. The first target of a Makefile may also
 * install packages or start Maelstrom, and the bench must not do that unasked.
 */
final class MakefileChecker {

    /** Matches a C or C++ compiler or an archiver, such as {@code cc} or {@code /usr/bin/x86_64-linux-gnu-g++-13}. */
    private static final String COMPILER =
            "(/\\S*/)?([\\w-]+-)?(cc|gcc|clang|[cg]\\+\\+|clang\\+\\+|ar|ranlib)(-\\d+)?";

    /** Matches arguments that neither start a further command, nor redirect a stream, nor expand a variable. */
    private static final String PLAIN_ARGUMENTS = "[^;&|`<>$]*";

    private static final String MESSAGE_OF_MAKE = "make: .*|\\S+:\\d+: warning: .*";

    /** Matches the lines that a dry run may print. */
    private static final Pattern HARMLESS_LINE =
            Pattern.compile("(" + COMPILER + "|mkdir|echo) " + PLAIN_ARGUMENTS + "|" + MESSAGE_OF_MAKE);

    /** Matches a line that Make executes even in a dry run: one that begins with {@code +}, or has {@code $(MAKE)}. */
    private static final Pattern RUNS_IN_DRY_RUN = Pattern.compile("(?m)^\\t[@-]*\\+.*|.*\\$[({]MAKE[)}].*");

    private static final String REFUSAL = "make may do more than compile (%s), so build it yourself";

    private MakefileChecker() {}

    /**
     * Returns why Make must not be run, or empty if it would only compile. The reason is the first command that may do
     * something else, or the error of the dry run.
     *
     * @param make the path of the executable
     */
    static Optional<String> whyNotToRun(Path makefile, String make, Context project)
            throws IOException, InterruptedException {
        Matcher unsafeLine = RUNS_IN_DRY_RUN.matcher(LenientText.head(makefile, BuildTool.MAX_MANIFEST_BYTES));
        if (unsafeLine.find()) {
            return Optional.of(REFUSAL.formatted(unsafeLine.group().strip()));
        }

        BuildOutput dryRun = BuildOutput.run("make", List.of(make, "--dry-run"), project);
        Optional<String> error = dryRun.error();
        if (error.isPresent()) {
            return error;
        }
        return dryRun.lines().stream()
                .filter(HARMLESS_LINE.asMatchPredicate().negate())
                .findFirst()
                .map(REFUSAL::formatted);
    }
}
