package bench.base.io;

import module java.base;
import bench.base.os.Platform;

/**
 * Writes a file completely or not at all. Another process may read the file at any moment, and a full disk must not
 * leave half of it behind.
 */
public final class AtomicFile {

    private AtomicFile() {}

    /** Writes the text in UTF-8, like {@link #write(Path, byte[])}. */
    public static Path write(Path file, String text) throws IOException {
        return write(file, text.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Creates or replaces a file, by writing a temporary file and renaming it. Returns the file's path.
     *
     * <p>A symbolic link, or a device such as {@code /dev/stdout}, is written directly, because a rename would replace
     * it with a regular file. That write is not atomic.
     */
    public static Path write(Path file, byte[] content) throws IOException {
        boolean isLinkOrDevice = Files.exists(file) && !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS);
        if (isLinkOrDevice) {
            return Files.write(file, content);
        }

        Path temporary = temporarySibling(file);
        try {
            Files.write(temporary, content);
            return Platform.move(temporary, file);
        } catch (IOException e) {
            Files.deleteIfExists(temporary);
            throw e;
        }
    }

    /** Returns a hidden path beside the file that no other process or thread uses. */
    private static Path temporarySibling(Path file) {
        long processId = ProcessHandle.current().pid();
        long threadId = Thread.currentThread().threadId();
        return file.resolveSibling("." + file.getFileName() + "-" + processId + "-" + threadId);
    }

    /**
     * Creates a new file, and deletes it again if the text cannot be written completely.
     *
     * @throws FileAlreadyExistsException if the file exists, which is then left unchanged
     */
    public static void create(Path file, String text) throws IOException {
        try {
            Files.writeString(file, text, StandardOpenOption.CREATE_NEW);
        } catch (FileAlreadyExistsException e) {
            throw e; // the existing file must not be deleted below
        } catch (IOException e) {
            Files.deleteIfExists(file);
            throw e;
        }
    }
}
