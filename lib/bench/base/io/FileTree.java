package bench.base.io;

import module java.base;

/** Operations on a folder and everything in it. */
public final class FileTree {

    private FileTree() {}

    /** Deletes a file, or a folder with its contents, as far as possible. A link is deleted, not followed. */
    public static void delete(Path path) {
        try (Stream<Path> all = Files.walk(path)) {
            all.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
        } catch (IOException | UncheckedIOException e) {
            // Clean-up must not replace the result of the work before it.
        }
    }

    /**
     * Moves a file, or a folder with its contents, also to another file system. A link is moved, not followed.
     *
     * @param onFailure gets the reason for each file that stays behind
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

    /** The bytes in a file, or in all readable files below a folder. */
    public static long size(Path path) {
        return !Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)
                ? path.toFile().length()
                : children(path).mapToLong(FileTree::size).sum();
    }

    /** What is directly in a folder, without Finder's files; nothing if the folder is missing or cannot be read. */
    public static Stream<Path> children(Path folder) {
        return Stream.ofNullable(folder.toFile().listFiles())
                .flatMap(Stream::of)
                .map(File::toPath)
                .filter(file -> !isFinderFile(file));
    }

    /** Whether macOS has added this file: for a folder that Finder shows, or for the attributes of another file. */
    public static boolean isFinderFile(Path file) {
        String name = file.toFile().getName();
        return name.equals(".DS_Store") || name.startsWith("._");
    }

    /** Also true if the size of the disk is not known, as in some containers. */
    public static boolean hasRoom(Path place, long megabytes) {
        return place.toFile().getTotalSpace() == 0 || place.toFile().getUsableSpace() >> 20 >= megabytes;
    }

    /** The nearest folder that has a file of this name: the given one, or one above it. */
    public static Optional<Path> nearestWith(String name, Path folder) {
        return Stream.iterate(folder, Objects::nonNull, Path::getParent)
                .filter(each -> Files.exists(each.resolve(name)))
                .findFirst();
    }

    /** Whether both paths lead to one file; false if one of them is missing. */
    public static boolean isSameFile(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException e) {
            return false;
        }
    }

    /** When a file was last written; the epoch if it is missing. */
    public static FileTime lastModified(Path file) {
        try {
            return Files.getLastModifiedTime(file);
        } catch (IOException e) {
            return FileTime.fromMillis(0);
        }
    }
}
