package bench.program;

import module java.base;
import bench.base.Context;
import bench.program.go.GoBuildInfo;

/** Detects a compiled program that was not built again after its source changed. */
public final class StaleBinary {

    /** Languages whose compilers commonly turn {@code node.c} into {@code node} in the same folder. */
    private static final List<String> SOURCE_ENDINGS = List.of(".c", ".cc", ".cpp", ".rs", ".zig", ".hs", ".nim");

    private StaleBinary() {}

    /** A sentence for the user; empty if the program is up to date, or if its source is not known. */
    public static Optional<String> warning(Path program, Context context) {
        long built = program.toFile().lastModified();
        try {
            return sources(program).stream()
                    .filter(source -> source.toFile().lastModified() > built)
                    .findFirst()
                    .map(source ->
                            "%s is older than its source (%s): you are testing the version before your change."
                                    .formatted(context.shown(program), context.shown(source)));
        } catch (IOException e) {
            return Optional.empty(); // a program may be executable and not readable
        }
    }

    private static List<Path> sources(Path program) throws IOException {
        if (!ExecDiagnostics.isNative(program)) {
            return List.of();
        }
        Path rule = Path.of(program + ".d");
        if (Files.isRegularFile(rule)) { // Cargo and cc -MD write a rule for make: "program: source source …"
            return Stream.of(Files.readString(rule).replaceFirst("^.*?: ", "").split("(?<!\\\\)\\s+"))
                    .map(name -> program.resolveSibling(name.replace("\\ ", " ")))
                    .filter(Files::isRegularFile)
                    .toList();
        }
        return GoBuildInfo.of(program)
                .map(GoBuildInfo::files)
                .orElseGet(() -> SOURCE_ENDINGS.stream().map(ending -> Path.of(program + ending)).toList());
    }
}
