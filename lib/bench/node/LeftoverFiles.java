package bench.node;

import module java.base;

/** The files outside their disks that the nodes of a program have written, in all its runs in the bench's JVM. */
public final class LeftoverFiles {

    /** A program may write a new temporary file for each request. */
    private static final int MAX_FILES = 10_000;
    private static final Object SEVERAL_WRITERS = new Object();

    private final Map<File, Object> writers = new ConcurrentHashMap<>();

    /** Gives one start of one node a way to report the files that it changes. */
    public Consumer<File> newWriter() {
        Object writer = new Object();
        return file -> {
            if (writers.size() < MAX_FILES && !NodeDisks.contains(file)) {
                writers.merge(file, writer, (first, _) -> first == writer ? first : SEVERAL_WRITERS);
            }
        };
    }

    /**
     * Those that are still there, under the program's names for them. A full path that only one node has used is left
     * out: it may be a temporary file, which no later run finds.
     */
    public List<Path> list() {
        return writers.keySet().stream().filter(file -> !file.isAbsolute() || writers.get(file) == SEVERAL_WRITERS)
                .filter(File::isFile).map(file -> file.toPath().normalize()).distinct().sorted().toList();
    }

    /** Copies those below the current folder, so that a process in another folder finds them. False without any. */
    public boolean copyTo(Path folder) throws IOException {
        List<Path> below = list().stream().filter(file -> !file.isAbsolute() && !file.startsWith("..")).toList();
        for (Path file : below) {
            Files.createDirectories(folder.resolve(file).getParent());
            Files.copy(file, folder.resolve(file));
        }
        return !below.isEmpty();
    }
}
