package bench.base.io;

import module java.base;

/** Operations on a folder and everything in it. */
public final class FileTree {

    private FileTree() {
    }

    /** Deletes a file, or a folder with its contents, as far as possible. A link is deleted, not followed. */
    public static void delete(Path path) {
        try (Stream<Path> all = Files.walk(path)) {
            all.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
        } catch (IOException | UncheckedIOException e) {
            // Clean-up must not replace the result of the work before it.
        }
    }
}
