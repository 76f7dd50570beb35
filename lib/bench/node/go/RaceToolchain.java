package bench.node.go;

import module java.base;
import bench.base.io.Resource;
import bench.program.Cache;
import bench.program.go.GoCommand;

/**
 * Sets up the Go toolchain for builds with the race detector.
 *
 * <p>It starts from the toolchain that is patched for virtual time. It adds the patch {@code race_changes.txt} and the
 * file {@code race_hooks.go}, which make the detector useful in virtual time. On Linux it also turns on cgo, which the
 * detector needs there. The additions go into an overlay of their own, so ordinary builds are not affected.
 */
final class RaceToolchain {

    private static final String RACE_PATCH = Resource.text("bench/node/go/race_changes.txt");
    private static final String HOOKS_SOURCE = Resource.text("bench/node/go/race_hooks.go");

    /** The C compilers to try if the one that Go is configured for is not installed. */
    private static final List<String> FALLBACK_COMPILERS = List.of("cc", "gcc", "clang");

    private RaceToolchain() {}

    /**
     * Returns the variant of a patched toolchain for race builds, and writes its overlay unless that is in the cache.
     *
     * @throws GoPatchException if this Go, or this machine, cannot make race builds
     */
    static GoToolchain of(GoToolchain patched) throws IOException {
        GoCommand go = patched.go();
        if (patched.isLinux()) {
            go = go.with("CGO_ENABLED", "1").with("CC", findCompiler(patched.go()));
        }

        GoToolchain race = patched.createVariant(go, "race-" + Cache.key(List.of(RACE_PATCH, HOOKS_SOURCE)));
        if (!Files.exists(race.overlay())) {
            Map<Path, String> addedFiles =
                    Map.of(race.queryLibraryFolder().resolve("runtime/zz_race_hooks.go"), HOOKS_SOURCE);
            race.writeOverlayOnTopOf(patched.overlay(), RACE_PATCH, addedFiles, List.of("-race"));
        }
        return race;
    }

    /** Returns the command of the C compiler that Go is configured for, or else of any that is installed. */
    private static String findCompiler(GoCommand go) throws IOException {
        String configured = GoToolchain.runForStdout(go, List.of("env", "CC")).strip();
        for (String command : GoArguments.concat(List.of(configured), FALLBACK_COMPILERS)) {
            String executable = command.split(" ")[0]; // CC may have arguments, as in "zig cc"
            if (go.context().onPath(executable).isPresent()) {
                return command;
            }
        }
        throw new GoPatchException(
                "Go's race detector needs a C compiler, and there is none on the PATH. Install gcc or clang");
    }
}
