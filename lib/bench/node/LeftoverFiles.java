package bench.node;

import module java.base;

/** The files outside their disks that the nodes of a program have written, in all its runs in the bench's JVM. */
public final class LeftoverFiles {

    /** A program may write a new temporary file for each request. */
    private static final int MAX_FILES = 10_000;

    private final Set<File> written = ConcurrentHashMap.newKeySet();

    /** Comes before the change. A folder or a device that is there already is not the program's own. */
    public void add(File file) {
        if (written.contains(file) || written.size() >= MAX_FILES || NodeDisks.contains(file)) {
            return;
        }
        if (file.isFile() || !file.exists()) {
            written.add(file);
        }
    }

    /** Those that are still there, under the program's names for them. */
    public List<Path> list() {
        return written.stream()
                .filter(File::exists)
                .map(file -> file.toPath().normalize())
                .distinct()
                .sorted()
                .toList();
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
