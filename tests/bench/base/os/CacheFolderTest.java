import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.base.os.Platform;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A user has one cache, whether a shell script looks for it or the bench does. */
class CacheFolderTest {

    @Tag("real")
    @ParameterizedTest
    @CsvSource({"'', home/.cache/gossip-glomers", "caches, caches/gossip-glomers"})
    void theScriptsAndTheBenchFindTheSameFolder(String caches, String expected, @TempDir Path folder) {
        Shell shell =
                Shell.in(folder)
                        .with("HOME", folder.resolve("home"))
                        .with("XDG_CACHE_HOME", caches.isEmpty() ? "" : folder.resolve(caches));
        Path functions = Shell.home().resolve("lib/bin/common.sh");

        Shell.Result script = shell.run("", "sh", "-c", ". \"$0\" && find_cache && echo \"$cache\"", functions);

        assertEquals(folder.resolve(expected) + "\n", script.out(), script::toString);
        assertEquals(folder.resolve(expected), Platform.cacheFolder(shell.wholeEnvironment()));
    }
}
