package bench.engine.sim;

import module java.base;
import bench.node.LaunchSpec;
import bench.program.BuildException;
import bench.program.Builder;
import bench.program.ElfFile;
import bench.program.NotSimulatableException;
import bench.program.go.GoBuildInfo;

/** Makes sure that a program loads shared libraries, so that the library for virtual time can be preloaded into it. */
final class DynamicLinking {

    private DynamicLinking() {}

    /**
     * Returns a launch into which a library can be preloaded. That is the given one, unless its executable is linked
     * statically. A static Go executable is rebuilt, if its source has not changed.
     *
     * @throws NotSimulatableException if no library can be loaded into the program
     */
    static LaunchSpec ensureDynamicallyLinked(LaunchSpec launch, Builder builder) {
        try {
            Optional<GoBuildInfo> goBuild = GoBuildInfo.of(launch.program());
            if (goBuild.isPresent() && goBuild.get().hasRaceDetector()) {
                throw new NotSimulatableException(
                        "looks for data races, and virtual time has none: there, one thread runs at a time");
            }
            if (!ElfFile.isStatic(launch.program())) {
                return launch;
            }

            String complaint = "is linked statically, and virtual time needs a program that loads shared libraries";
            if (goBuild.isEmpty()) {
                throw new NotSimulatableException(complaint + ": link it dynamically");
            }
            if (!goBuild.get().isCurrent()) {
                throw new NotSimulatableException(complaint);
            }

            Path rebuilt = builder.dynamicallyLinked(goBuild.get().toGoPackage());
            if (ElfFile.isStatic(rebuilt)) {
                throw new NotSimulatableException(
                        "is linked statically even with cgo, and virtual time needs a program that loads "
                                + "shared libraries: check its -ldflags");
            }
            return launch.of(rebuilt);
        } catch (BuildException e) {
            String firstLine = e.getMessage().lines().findFirst().orElse("");
            throw new NotSimulatableException("has to be built for virtual time, which fails: " + firstLine);
        } catch (IOException e) {
            return launch; // the file may be executable without being readable; the trial shows whether it works
        }
    }
}
