package bench.node;

import module java.base;

/**
 * Collects the files that a program's in-process nodes have written outside their disks, over all runs of the program.
 *
 * <p>Each run starts with empty disks, but nothing removes these files. So a later run may find them, and behave
 * differently from the first.
 */
public final class LeftoverFiles {

    /** Bounds the memory for a program that writes a new temporary file for each request. */
    private static final int MAX_FILES = 10_000;

    private final Set<File> written = ConcurrentHashMap.newKeySet();

    /**
     * Records a file that a node is about to change. An existing folder or device, such as {@code /dev/null}, is
     * ignored, because the program has not created it.
     */
    public void add(File file) {
        if (written.contains(file) || written.size() >= MAX_FILES || NodeDisks.isOnAnyDisk(file)) {
            return;
        }
        if (file.isFile() || !file.exists()) {
            written.add(file);
        }
    }

    /** Returns the recorded files that still exist, sorted. A path is relative if the program gave a relative one. */
    public List<Path> listExisting() {
        return written.stream()
                .filter(File::exists)
                .map(file -> file.toPath().normalize())
                .distinct()
                .sorted()
                .toList();
    }

    /**
     * Copies the files below the working directory into another folder, so that a process which runs there finds them.
     *
     * @return whether there was any file to copy
     */
    public boolean copyTo(Path folder) throws IOException {
        List<Path> files = listExisting().stream().filter(LeftoverFiles::isBelowWorkingDirectory).toList();
        for (Path file : files) {
            Path copy = folder.resolve(file);
            Files.createDirectories(copy.getParent());
            Files.copy(file, copy);
        }
        return !files.isEmpty();
    }

    private static boolean isBelowWorkingDirectory(Path file) {
        return !file.isAbsolute() && !file.startsWith("..");
    }
}
