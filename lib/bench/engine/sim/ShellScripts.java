package bench.engine.sim;

import module java.base;
import bench.base.io.LenientText;
import bench.base.os.Platform;
import bench.node.LaunchSpec;
import bench.program.shell.StartScriptReader;

/** Recognizes shell scripts, and those that mention Java. */
public final class ShellScripts {

    private static final Pattern SHEBANG = Pattern.compile("(?s)#!\\s*\\S*?(env\\s+)?(\\S*/)?(ba|da|k|z|fi)?sh\\b.*");
    private static final int FIRST_LINE = 100;

    private static final Pattern COMMENT = Pattern.compile("(?m)^\\s*#.*");
    private static final Pattern JAVA = Pattern.compile("(?<![\\w./])java(?![\\w./-])|\\$\\{?JAVA_HOME");

    /** A path, or what follows the variable in one such as {@code $HERE/common.sh}. */
    private static final Pattern PATH = Pattern.compile("(?<![\\w$])[\\w./-]+|/[\\w./-]+");

    private ShellScripts() {}

    static boolean hasShebang(Path file) {
        return SHEBANG.matcher(LenientText.headOrEmpty(file, FIRST_LINE)).matches();
    }

    /**
     * Whether a command has a shell script that mentions {@code java} or {@code $JAVA_HOME}, itself or in a script that
     * it names. Only then can a {@link JavaStandIn} take the place of Java.
     */
    public static boolean mayStartJava(List<String> command, Path folder) {
        return mentions(JAVA, command, folder);
    }

    /** Whether the code of a command's shell script matches a pattern, or that of a script that it names. */
    static boolean mentions(Pattern word, List<String> command, Path folder) {
        return in(command, folder).anyMatch(script -> mentions(word, script, new HashSet<>()));
    }

    static Stream<Path> in(List<String> command, Path folder) {
        boolean isForShell = LaunchSpec.isShell(command.getFirst()); // then a script needs no #!
        return Platform.IS_WINDOWS
                ? Stream.empty()
                : command.stream()
                        .skip(isForShell ? 1 : 0)
                        .map(folder::resolve)
                        .filter(file -> isForShell ? Files.isRegularFile(file) : isScript(file));
    }

    private static boolean isScript(Path file) {
        return Files.isRegularFile(file) && (file.toString().endsWith(".sh") || hasShebang(file));
    }

    private static boolean mentions(Pattern word, Path script, Set<Path> seen) {
        String code = COMMENT.matcher(LenientText.headOrEmpty(script, StartScriptReader.MAX_BYTES)).replaceAll("");
        return word.matcher(code).find()
                || PATH.matcher(code)
                        .results()
                        .map(MatchResult::group)
                        .flatMap(path -> Stream.of(path, "./" + path))
                        .map(script::resolveSibling)
                        .map(Path::normalize)
                        .anyMatch(other -> seen.add(other) && isScript(other) && mentions(word, other, seen));
    }
}
