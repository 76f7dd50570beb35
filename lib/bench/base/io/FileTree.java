package bench.base.io;

import module java.base;

/** Utilities for files and whole folders. They tolerate missing and unreadable files, and do not throw for them. */
public final class FileTree {

    private static final long BYTES_PER_MEGABYTE = 1 << 20;

    private FileTree() {}

    /** Deletes a file, or a folder with its contents, as far as possible. A link is deleted, not followed. */
    public static void delete(Path path) {
        try {
            Files.walkFileTree(path, new Deleter());
        } catch (IOException e) {
            throw new AssertionError("only a visitor throws, and this one does not", e);
        }
    }

    /** Goes on after any error, because a failed clean-up must not hide the result of the work before it. */
    private static final class Deleter extends SimpleFileVisitor<Path> {

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            return deleteAndContinue(file);
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException error) {
            return deleteAndContinue(file); // an unreadable folder may be empty
        }

        @Override
        public FileVisitResult postVisitDirectory(Path folder, IOException error) {
            return deleteAndContinue(folder);
        }

        private static FileVisitResult deleteAndContinue(Path path) {
            path.toFile().delete();
            return FileVisitResult.CONTINUE;
        }
    }

    /**
     * Moves a file, or a folder with its contents, also to another file system. A link is moved, not followed.
     *
     * @param onFailure receives the exception for each file that could not be moved
     */
    public static void move(Path source, Path target, Consumer<IOException> onFailure) {
        try {
            Files.createDirectories(target.getParent());
            Files.move(source, target);
        } catch (DirectoryNotEmptyException _) { // between file systems, the JDK moves only empty folders
            children(source).forEach(child -> move(child, target.resolve(child.getFileName()), onFailure));
            source.toFile().delete();
        } catch (IOException e) {
            onFailure.accept(e);
        }
    }

    /** Returns the size in bytes of a file, or of all readable files below a folder. */
    public static long size(Path path) {
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            return children(path).mapToLong(FileTree::size).sum();
        }
        return path.toFile().length();
    }

    /** Returns the entries of a folder, without macOS's metadata files. Empty if the folder cannot be read. */
    public static Stream<Path> children(Path folder) {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.filter(file -> !isFinderFile(file)).toList().stream();
        } catch (IOException | UncheckedIOException e) {
            return Stream.empty();
        }
    }

    /**
     * Returns the files in and below a folder, depth first and sorted by name. A link counts as a file. The stream is
     * lazy, so a limit on its length also ends the search.
     *
     * @param maxDepth   1 for only the files in the folder itself
     * @param isSearched selects the subfolders to enter
     */
    public static Stream<Path> filesBelow(Path folder, int maxDepth, Predicate<Path> isSearched) {
        return children(folder)
                .sorted()
                .flatMap(entry -> {
                    if (!Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                        return Stream.of(entry);
                    }
                    boolean isEntered = maxDepth > 1 && isSearched.test(entry);
                    return isEntered ? filesBelow(entry, maxDepth - 1, isSearched) : Stream.empty();
                });
    }

    /** Whether this is a metadata file of macOS: Finder's settings for a folder, or the attributes of another file. */
    public static boolean isFinderFile(Path file) {
        String name = file.toFile().getName();
        return name.equals(".DS_Store") || name.startsWith("._");
    }

    /** Whether the disk with this path has this much free space. True if its size is unknown, as in some containers. */
    public static boolean hasRoom(Path path, long megabytes) {
        boolean isSizeUnknown = path.toFile().getTotalSpace() == 0;
        return isSizeUnknown || path.toFile().getUsableSpace() / BYTES_PER_MEGABYTE >= megabytes;
    }

    /** Searches from a folder upwards, and returns the first folder that contains a file of this name. */
    public static Optional<Path> nearestFolderContaining(String name, Path folder) {
        return Stream.iterate(folder, Objects::nonNull, Path::getParent)
                .filter(candidate -> Files.exists(candidate.resolve(name)))
                .findFirst();
    }

    /** Whether both paths lead to the same file. False if they differ and one of them is missing. */
    public static boolean isSameFile(Path first, Path second) {
        try {
            return Files.isSameFile(first, second);
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns when a file was last written, or the epoch (1970) if it is missing. */
    public static FileTime lastModified(Path file) {
        try {
            return Files.getLastModifiedTime(file);
        } catch (IOException e) {
            return FileTime.fromMillis(0);
        }
    }
}
