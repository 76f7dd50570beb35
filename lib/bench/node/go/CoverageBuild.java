package bench.node.go;

import module java.base;
import bench.base.Context;
import bench.program.Cache;
import bench.program.Program;
import bench.program.go.GoCommand;

/**
 * Builds a Go program that reports the lines which the user's code executes. It has other addresses and other stack
 * frames, so it may behave differently from the ordinary build, and must decide no verdict.
 *
 * <p>The user's code is the program's module, or all modules of its {@code go.work}. Other modules are left out, also
 * those that are vendored or replaced. If this build fails, or sends other messages than the ordinary one, a trace
 * shows only the stacks of sends and waits. If a node handles several messages at once, as after a pause, those steps
 * have only the lines that send.
 */
public record CoverageBuild(Context context, Cache cache, Program.GoPackage source) {

    /** Prints the files of the main package, which may have no module, and of the user's other packages. */
    private static final String OWN_FILES =
            "{{if or (not .DepOnly) (and .Module .Module.Main)}}"
                    + "{{range .GoFiles}}{{$.Dir}}/{{println .}}{{end}}{{end}}";

    /** Empty if the parser does not build, or the program does not build with the probes. */
    public Optional<Path> build(boolean reportsSyncs) throws IOException {
        try {
            PatchedGoBuild patched = PatchedGoBuild.onPath(context, cache);
            GoCommand go = patched.command(source.folder()).with("CGO_ENABLED", "0");
            List<Path> files =
                    GoToolchain.output(go, PatchedGoBuild.listing(source, OWN_FILES))
                            .lines()
                            .filter(line -> !line.isBlank())
                            .map(Path::of)
                            .toList();
            Map<Path, String> probed = new GoParser(context, cache, source.folder()).withProbes(files);
            return Optional.of(patched.buildRewritten(source, "clock-lines", probed, reportsSyncs));
        } catch (GoPatchException e) {
            return Optional.empty();
        }
    }
}
