import module java.base;
import bench.base.io.FileTree;

/**
 * The cache folder of the tests, inside that of the bench. Commands that tests start use it in place of the developer's
 * own cache, so that neither sees what the other has built, checked or installed.
 */
record TestCache(Path folder) {

    static final String VARIABLE = "XDG_CACHE_HOME";

    /** Compiled tests are deleted when they have not been used for this long. Most are outdated by the next edit. */
    private static final Duration MAX_UNUSED = Duration.ofDays(1);

    /** Finds the cache from outside the tests' JVM. It asks the scripts, which also know where to go without a home. */
    static TestCache find(Path home) {
        String functions = home.resolve("lib/bin/common.sh").toString();
        ProcessBuilder script = new ProcessBuilder("sh", "-c", ". \"$0\" && find_cache && echo \"$cache\"", functions);
        try (BufferedReader output = script.redirectError(ProcessBuilder.Redirect.INHERIT).start().inputReader()) {
            String folder = output.readLine();
            if (folder == null) {
                System.exit(1); // the script has said why
            }
            return new TestCache(Path.of(folder, "tests"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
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
