package bench.engine.sim;

import module java.base;
import bench.base.io.LenientText;
import bench.base.os.Platform;
import bench.program.FileHead;
import bench.program.ShellWords;
import bench.program.shell.StartScriptReader;

/** Finds the shell scripts in a command, and searches their text, for example for a call of Java. It runs nothing. */
public final class ShellScripts {

    private static final Pattern COMMENT_LINE = Pattern.compile("(?m)^\\s*#.*");

    /** Matches the word {@code java} or the variable {@code $JAVA_HOME}, but not {@code src/java} or {@code a.java}. */
    private static final Pattern JAVA = Pattern.compile("(?<![\\w./])java(?![\\w./-])|\\$\\{?JAVA_HOME");

    /** Matches any word that could be a path. Of {@code $HERE/common.sh}, it matches {@code /common.sh}. */
    private static final Pattern PATH = Pattern.compile("(?<![\\w$])[\\w./-]+|/[\\w./-]+");

    private ShellScripts() {}

    /**
     * Whether a command has a shell script that mentions {@code java} or {@code $JAVA_HOME}, directly or in another
     * script that it names. Only then can a {@link JavaStandIn} take the place of Java.
     */
    public static boolean mayStartJava(List<String> command, Path folder) {
        return mentions(JAVA, command, folder);
    }

    /** Whether a pattern occurs outside comment lines in a command's shell scripts, or in scripts that they name. */
    static boolean mentions(Pattern pattern, List<String> command, Path folder) {
        return namedByCommand(command, folder).anyMatch(script -> scriptMentions(pattern, script, new HashSet<>()));
    }

    /**
     * Returns the shell scripts that a command names. On Windows there are none.
     *
     * @param folder the working folder, against which relative paths are resolved
     */
    static Stream<Path> namedByCommand(List<String> command, Path folder) {
        if (Platform.IS_WINDOWS) {
            return Stream.empty();
        }
        if (ShellWords.isShell(command.getFirst())) {
            // In a command such as "sh start", the script needs neither a shebang nor an extension.
            return command.stream().skip(1).map(folder::resolve).filter(Files::isRegularFile);
        }
        return command.stream().map(folder::resolve).filter(ShellScripts::isScript);
    }

    private static boolean isScript(Path file) {
        return Files.isRegularFile(file) && (file.toString().endsWith(".sh") || FileHead.of(file).isShellScript());
    }

    /** @param visited the paths that were already followed, so that scripts which name each other end the search */
    private static boolean scriptMentions(Pattern pattern, Path script, Set<Path> visited) {
        String text = LenientText.readHeadOrEmpty(script, StartScriptReader.MAX_BYTES);
        String code = COMMENT_LINE.matcher(text).replaceAll("");
        if (pattern.matcher(code).find()) {
            return true;
        }

        for (Path named : pathsNamedIn(code, script)) {
            boolean isNew = visited.add(named);
            if (isNew && isScript(named) && scriptMentions(pattern, named, visited)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns every path that a script's code may name. Each is also tried with "./" before it, because a path such as
     * {@code /common.sh} may be the rest of {@code $HERE/common.sh}, a file beside the script.
     */
    private static List<Path> pathsNamedIn(String code, Path script) {
        return PATH.matcher(code)
                .results()
                .map(MatchResult::group)
                .flatMap(path -> Stream.of(path, "./" + path))
                .map(script::resolveSibling)
                .map(Path::normalize)
                .toList();
    }
}
