package bench.node.go;

import module java.base;
import bench.base.Context;
import bench.program.Cache;
import bench.program.Program;
import bench.program.go.GoCommand;

/**
 * Builds a Go program so that it reports each line of the user's code that it executes, for the trace of a failure.
 * Before each statement, the build inserts a probe, which is a call into the patched runtime.
 *
 * <p>The probes change the program's addresses and stack frames, so it may behave differently from the ordinary build,
 * and must never decide a verdict. If this build fails, or sends other messages than the ordinary one, a trace shows
 * only the stacks of sends and waits. If a node handles several messages at once, as after a pause, those steps of the
 * trace have only the lines that send.
 *
 * <p>The user's code is the program's module, or all modules of its {@code go.work}. Other modules get no probes, even
 * if they are vendored or replaced.
 */
public record CoverageBuild(Context context, Cache cache, Program.GoPackage source) {

    /** The name of this build's folder in the cache. */
    private static final String VARIANT = "clock-lines";

    /**
     * A template for {@code go list} that prints the paths of the user's files, one per line. These are the files of
     * the main package, which may have no module, and of all packages in a main module.
     */
    private static final String USER_FILES_TEMPLATE =
            "{{if or (not .DepOnly) (and .Module .Module.Main)}}"
                    + "{{range .GoFiles}}{{$.Dir}}/{{println .}}{{end}}{{end}}";

    /**
     * Builds the program and returns its executable. Empty if the parser that inserts the probes does not build, or if
     * the program does not build with them.
     *
     * @param reportsSyncs whether the program also reports the files that it syncs, for {@code --power-loss}
     */
    public Optional<Path> build(boolean reportsSyncs) throws IOException {
        try {
            PatchedGoBuild patchedBuild = PatchedGoBuild.onPath(context, cache);
            List<Path> files = listUserFiles(patchedBuild);
            Map<Path, String> probedSources = new GoParser(context, cache, source.folder()).insertProbes(files);
            return Optional.of(patchedBuild.buildRewritten(source, VARIANT, probedSources, reportsSyncs));
        } catch (GoPatchException e) {
            return Optional.empty();
        }
    }

    private List<Path> listUserFiles(PatchedGoBuild patchedBuild) throws IOException {
        GoCommand go = patchedBuild.commandIn(source.folder()).with("CGO_ENABLED", "0");
        String listing = GoToolchain.runForStdout(go, GoArguments.listPackages(source, USER_FILES_TEMPLATE));
        return listing.lines().filter(line -> !line.isBlank()).map(Path::of).toList();
    }
}
