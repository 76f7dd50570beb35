import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.node.preload.ShimBuild;
import bench.program.NotSimulatableException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A clone on a machine without a C compiler cannot have the preloaded library, and says what to install. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "programs are simulated on Linux only")
class MissingCompilerTest {

    @Test
    void theReasonNamesTheCompiler(@TempDir Path folder) {
        ShimBuild build =
                new ShimBuild(
                        Contexts.withEnvironment(Map.of("PATH", folder.toString())),
                        Contexts.cache(folder.resolve("cache")));
        String reason = assertThrows(NotSimulatableException.class, build::buildWorkingLibrary).getMessage();
        assertTrue(reason.matches(".*C compiler.* gcc"), reason);
    }
}
