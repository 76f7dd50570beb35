package bench.base.io;

import module java.base;
import bench.base.os.Platform;

/** Writes a file wholly or not at all: others may read it at this moment, and a full disk must leave no half of it. */
public final class AtomicFile {

    private AtomicFile() {}

    /** Replaces the file if there is one. What is no plain file stays what it is, and gets the text. */
    public static Path write(Path file, String text) throws IOException {
        return write(file, text.getBytes(StandardCharsets.UTF_8));
    }

    public static Path write(Path file, byte[] content) throws IOException {
        if (Files.exists(file) && !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            return Files.write(file, content); // a link, which stays one, or a device such as /dev/stdout
        }
        Path fresh =
                file.resolveSibling(
                        "."
                                + file.getFileName()
                                + "-"
                                + ProcessHandle.current().pid()
                                + "-"
                                + Thread.currentThread().threadId());
        try {
            Files.write(fresh, content);
            return Platform.move(fresh, file);
        } catch (IOException e) {
            Files.deleteIfExists(fresh);
            throw e;
        }
    }

    /** Writes a file that must not be there yet. */
    public static void create(Path file, String text) throws IOException {
        try {
            Files.writeString(file, text, StandardOpenOption.CREATE_NEW);
        } catch (FileAlreadyExistsException e) {
            throw e;
        } catch (IOException e) {
            Files.deleteIfExists(file);
            throw e;
        }
    }
}
