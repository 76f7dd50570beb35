import module java.base;
import bench.base.io.FileTree;
import bench.base.os.Platform;

/**
 * The cache folder of the tests, inside that of the bench. Commands that tests start use it in place of the developer's
 * own cache, so that neither sees what the other has built, checked or installed.
 */
record TestCache(Path folder) {

    static final String VARIABLE = "XDG_CACHE_HOME";

    /** Compiled tests are deleted when they have not been used for this long. Most are outdated by the next edit. */
    private static final Duration MAX_UNUSED = Duration.ofDays(1);

    /** Finds the cache from outside the tests' JVM. */
    static TestCache find() {
        return new TestCache(Platform.cacheFolder(System.getenv()).resolve("tests"));
    }

    /** Makes a process, and all that it starts, use this cache. */
    void applyTo(ProcessBuilder process) {
        process.environment().put(VARIABLE, folder.toString());
    }

    /** The folder for the files of {@link TestTimes}. */
    Path times() {
        return folder.resolve("times");
    }

    /** Returns the path of the folder for the compiled tests with this key. Deletes those that are long unused. */
    Path compiled(String key) throws IOException {
        Path all = Files.createDirectories(folder.resolve("compiled"));
        Path wanted = all.resolve(key);
        wanted.toFile().setLastModified(System.currentTimeMillis());
        long oldestMillis = System.currentTimeMillis() - MAX_UNUSED.toMillis();
        for (File entry : all.toFile().listFiles(each -> each.lastModified() < oldestMillis)) {
            FileTree.delete(entry.toPath());
        }
        return wanted;
    }
}
