package bench.program;

import module java.base;
import bench.base.Context;
import bench.program.go.GoBuildInfo;

/** Detects a compiled program that was not rebuilt after its source changed. */
public final class StaleBinary {

    /** Extensions of languages whose compilers commonly turn {@code node.c} into {@code node} in the same folder. */
    private static final List<String> SOURCE_EXTENSIONS = List.of(".c", ".cc", ".cpp", ".rs", ".zig", ".hs", ".nim");

    /** Matches the whitespace between two file names in a Make rule. A space inside a name has a backslash. */
    private static final Pattern UNESCAPED_WHITESPACE = Pattern.compile("(?<!\\\\)\\s+");

    private static final String WARNING =
            "%s is older than its source (%s): you are testing the version before your change.";

    private StaleBinary() {}

    /** Returns a sentence for the user, or empty if the program is up to date or its sources are unknown. */
    public static Optional<String> warning(Path program, Context context) {
        long builtMillis = program.toFile().lastModified();
        try {
            return sources(program).stream()
                    .filter(source -> source.toFile().lastModified() > builtMillis)
                    .findFirst()
                    .map(source -> WARNING.formatted(context.shown(program), context.shown(source)));
        } catch (IOException e) {
            return Optional.empty(); // a program may be executable and not readable
        }
    }

    /** Returns the files that a native binary may have been built from. Some of them may not exist. */
    private static List<Path> sources(Path program) throws IOException {
        if (!ExecDiagnostics.isNative(program)) {
            return List.of();
        }
        Path dependencyFile = Path.of(program + ".d");
        if (Files.isRegularFile(dependencyFile)) {
            return prerequisitesIn(dependencyFile);
        }
        Optional<GoBuildInfo> goBuild = GoBuildInfo.of(program);
        if (goBuild.isPresent()) {
            return goBuild.get().files();
        }
        return SOURCE_EXTENSIONS.stream().map(extension -> Path.of(program + extension)).toList();
    }

    /** Reads the Make rule that Cargo and {@code cc -MD} write beside a binary: {@code program: source source ...}. */
    private static List<Path> prerequisitesIn(Path dependencyFile) throws IOException {
        String prerequisites = Files.readString(dependencyFile).replaceFirst("^.*?: ", "");
        return Stream.of(UNESCAPED_WHITESPACE.split(prerequisites))
                .map(name -> dependencyFile.resolveSibling(name.replace("\\ ", " ")))
                .filter(Files::isRegularFile)
                .toList();
    }
}
