package bench.program.project;

import module java.base;
import bench.base.Context;
import bench.base.os.Children;
import bench.base.text.Printable;

/**
 * The result of one command of a build tool. It can pick from a long log the one line that explains a failure best.
 *
 * @param tool   the tool's name for messages, such as {@code mvn}
 * @param status the exit status; empty if the command did not finish in time
 * @param lines  the non-blank lines of stdout and stderr, without colours
 */
record BuildOutput(String tool, OptionalInt status, List<String> lines) {

    /**
     * The timeout of a build command, long enough for a first build with its downloads. A hanging build must not block
     * a teacher's grading.
     */
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** Matches {@code main.c:3:5: error: ...}, Maven's {@code [ERROR] Main.java:...}, and Kotlin's {@code e: ...}. */
    private static final Pattern COMPILER_ERROR =
            Pattern.compile(".*\\.\\w+:[\\d:]+ (fatal )?error: .*|(\\[ERROR]|e:) \\S+\\.\\w+:.*");

    private static final Pattern LINKER_ERROR =
            Pattern.compile(".*(undefined reference to|multiple definition of|cannot find -l).*");

    /** Matches the summaries of Gradle and CMake. */
    private static final Pattern TOOL_SUMMARY = Pattern.compile("\\* What went wrong: .*|CMake Error.*");

    /** Matches a line that mentions an error and goes on with words. A heading that ends in a colon does not match. */
    private static final Pattern ANY_ERROR = Pattern.compile("(?i).*\\b(error|err!|not found)\\W.*[a-z]{3}.*[^:]");

    private static final List<Pattern> ERRORS_MOST_USEFUL_FIRST =
            List.of(COMPILER_ERROR, LINKER_ERROR, TOOL_SUMMARY, ANY_ERROR);

    /** Matches an error that spans lines. Gradle prints a paragraph below its heading, and CMake one line. */
    private static final Pattern MULTILINE_ERROR =
            Pattern.compile("What went wrong:(\n.+){1,5}|(CMake Error.*:|requested file:)\n\\s*");

    /** Runs a command in the context's folder, with an empty stdin, and waits for its end. */
    static BuildOutput run(String tool, List<String> command, Context project)
            throws IOException, InterruptedException {
        try (var _ = project.activities().begin("building with " + tool)) {
            Children.Output output = Children.capture(project.process(command).redirectErrorStream(true), TIMEOUT);
            return new BuildOutput(tool, output.status(), toLines(output.out()));
        }
    }

    /** Splits a log so that each command and each error is on one line. */
    private static List<String> toLines(String log) {
        String text = log.replace("\\\n", " "); // a backslash continues a command on the next line
        text = MULTILINE_ERROR.matcher(text).replaceAll(BuildOutput::onOneLine);
        return Printable.colourless(text).lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
    }

    private static String onOneLine(MatchResult error) {
        return Matcher.quoteReplacement(error.group().replaceAll("\n\\s*", " "));
    }

    /** Returns one line that says why the command has failed, or empty if it has succeeded. */
    Optional<String> error() {
        if (status.isEmpty()) {
            return Optional.of("%s did not finish within %d minutes".formatted(tool, TIMEOUT.toMinutes()));
        }
        if (status.getAsInt() == 0) {
            return Optional.empty();
        }
        for (Pattern pattern : ERRORS_MOST_USEFUL_FIRST) {
            Optional<String> line = lines.stream().filter(pattern.asMatchPredicate()).findFirst();
            if (line.isPresent()) {
                return line;
            }
        }
        return Optional.of(lines.isEmpty() ? tool + " exited with status " + status.getAsInt() : lines.getLast());
    }
}
