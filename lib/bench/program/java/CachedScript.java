package bench.program.java;

import module java.base;
import bench.base.Context;
import bench.base.io.FileTree;
import bench.base.os.Platform;
import bench.program.BuildException;
import bench.program.Cache;

/**
 * A user's script that runs as a part of the bench, such as a workload, compiled into the cache. Each version of the
 * sources gets a folder of its own, which never changes.
 *
 * @param sources a folder with copies of the script and of the files that it includes, in their relative places
 * @param classpath the folder with the script's classes, followed by its libraries
 */
public record CachedScript(Path sources, List<Path> classpath) {

    private static final String SOURCES = "sources";
    private static final String CLASSES = "classes";

    /**
     * Compiles a script against the bench, unless the cache has this version.
     *
     * @throws BuildException if the script does not compile, or a library cannot be fetched
     */
    public static CachedScript build(Path script, Context context, Cache cache) throws IOException {
        while (true) { // only a save during the build leads to another round
            Sources sources = Sources.of(script.toAbsolutePath().normalize(), context);
            List<Path> libraries = TestScript.additionalLibraries(context, sources);
            Path folder = cache.place("builds", keyOf(sources));
            if (Files.exists(folder) || cache.exclusively(() -> publish(sources, libraries, folder, context, cache))) {
                Cache.touch(folder);
                List<Path> classpath = Stream.concat(Stream.of(folder.resolve(CLASSES)), libraries.stream()).toList();
                return new CachedScript(folder.resolve(SOURCES), classpath);
            }
        }
    }

    /** The bench's class path differs for each version of the bench, and so of its API. */
    private static String keyOf(Sources sources) {
        return sources.key(Runtime.version(), System.getProperty("java.class.path"));
    }

    /** Fills the folder. Returns false if a source was saved meanwhile, so the classes may be of either version. */
    private static boolean publish(Sources sources, List<Path> libraries, Path folder, Context context, Cache cache)
            throws IOException {
        if (Files.exists(folder)) {
            return true; // another command was faster
        }
        Path work = cache.workFolder();
        try {
            TestScript.compile(context, sources, libraries, Files.createDirectory(work.resolve(CLASSES)));
            if (!keyOf(Sources.of(sources.script, context)).equals(keyOf(sources))) {
                return false;
            }
            copy(sources, work.resolve(SOURCES));
            Platform.move(work, folder);
            return true;
        } finally {
            FileTree.delete(work);
        }
    }

    /** Copies the files with their paths below the deepest folder that has them all, so that //SOURCES still works. */
    private static void copy(Sources sources, Path target) throws IOException {
        Map<Path, byte[]> contents = new LinkedHashMap<>();
        for (Path file : sources.files()) {
            contents.put(file.equals(sources.script) ? file.toRealPath() : file, sources.content(file));
        }
        Path root = sources.script.toRealPath().getParent();
        for (Path file : contents.keySet()) {
            while (!file.startsWith(root)) {
                root = root.getParent();
            }
        }
        for (Map.Entry<Path, byte[]> file : contents.entrySet()) {
            Path copy = target.resolve(root.relativize(file.getKey()));
            Files.createDirectories(copy.getParent());
            Files.write(copy, file.getValue());
        }
    }
}
