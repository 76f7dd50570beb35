package bench.node.go;

import static bench.node.go.GoToolchain.output;

import module java.base;
import bench.base.io.Resource;
import bench.program.Cache;
import bench.program.go.GoCommand;

/**
 * Derives the toolchain for race builds from the patched one. It has cgo where the race detector needs that, and an
 * overlay that also contains {@code race_changes.txt}. Ordinary builds see none of this.
 */
final class RaceToolchain {

    private static final String CHANGES = Resource.text("bench/node/go/race_changes.txt");
    private static final String HOOKS = Resource.text("bench/node/go/race_hooks.go");
    private static final List<String> COMPILERS = List.of("cc", "gcc", "clang");

    private RaceToolchain() {}

    /** @throws GoPatchException if this Go, or this machine, cannot make race builds */
    static GoToolchain of(GoToolchain patched) throws IOException {
        GoCommand go =
                patched.system().equals("linux")
                        ? patched.go().with("CGO_ENABLED", "1").with("CC", compiler(patched.go()))
                        : patched.go();
        Path folder =
                Files.createDirectories(patched.overlay().resolveSibling("race-" + Cache.key(List.of(CHANGES, HOOKS))));
        GoToolchain race =
                new GoToolchain(
                        go, patched.version(), patched.system(), patched.flags(), folder.resolve("overlay.json"));
        if (!Files.exists(race.overlay())) {
            race.patchOnTopOf(
                    patched.overlay(),
                    CHANGES,
                    Map.of(race.library().resolve("runtime/zz_race_hooks.go"), HOOKS),
                    List.of("-race"));
        }
        return race;
    }

    /** The C compiler that Go is set up for, or else any that is installed. */
    private static String compiler(GoCommand go) throws IOException {
        return Stream.concat(Stream.of(output(go, List.of("env", "CC")).strip()), COMPILERS.stream())
                .filter(command -> go.context().onPath(command.split(" ")[0]).isPresent())
                .findFirst()
                .orElseThrow(() ->
                        new GoPatchException(
                                "Go's race detector needs a C compiler, and there is none on the PATH. Install gcc or clang"));
    }
}
