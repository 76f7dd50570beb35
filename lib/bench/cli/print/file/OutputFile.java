package bench.cli.print.file;

import static bench.base.UsageException.require;

import module java.base;
import bench.base.Context;
import bench.base.UsageException;
import bench.base.io.AtomicFile;
import bench.base.io.FileTree;
import bench.run.storage.Store;

/**
 * A file that an option names as an output. It may be new, empty, a device, a pipe, or an earlier output of the same
 * kind. Any other file is the user's, and must not be replaced: {@code --junit EchoTest.java} is an easy mistake.
 *
 * @param option the option that names the file, for error messages
 */
public record OutputFile(String option, Path path) {

    /** Recognizes a kind of output by its content. */
    public interface Recognizer {
        boolean recognizes(Path regularFile) throws IOException;
    }

    /**
     * Creates the file's folder, and checks that the file may be written. Call this before the work begins, so that the
     * user does not learn of a mistake after a long test.
     *
     * @param kind what the option writes, such as "a JSON result"
     * @throws UsageException if the file cannot be written, or must not be replaced
     */
    public void check(String kind, Recognizer ownKind) {
        require(!Files.isDirectory(path), option, path, "It is a folder");
        if (isStream()) {
            require(isStandardStream() || Files.isWritable(path), option, path, "It is not writable");
            return;
        }

        Path folder = path.toAbsolutePath().getParent();
        try {
            boolean isUsersFile = Files.exists(path) && Files.size(path) > 0 && !ownKind.recognizes(path);
            require(!isUsersFile, option, path, "It exists, and is not " + kind + "; choose another name");
            Files.createDirectories(folder);
        } catch (IOException e) {
            throw new UsageException(option + ": " + Store.reason(e));
        }
        require(Files.isWritable(folder), option, path, "Its folder is not writable");
    }

    /** Whether writing the one file would replace what was written to the other. */
    public boolean collidesWith(OutputFile other) {
        Path normalized = path.toAbsolutePath().normalize();
        return !isStream() && FileTree.isSameFile(normalized, other.path.toAbsolutePath().normalize());
    }

    /** Replaces the file, or continues the stream. */
    void write(String text, Context context) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (isLinkTo("/dev/stdout")) {
            context.out().writeBytes(bytes);
        } else if (isLinkTo("/dev/stderr")) {
            context.err().writeBytes(bytes);
        } else {
            AtomicFile.write(path, bytes);
        }
    }

    /** Whether the path is a file that is not empty. After {@link #check}, its content is an earlier output. */
    boolean hasContent() {
        return !isStream() && path.toFile().length() > 0;
    }

    /** Whether opening the path may wait for a reader, as with a named pipe. */
    boolean mayBlock() {
        return isStream() && !isStandardStream();
    }

    /** Whether the path is a device, a pipe, or a standard stream. */
    private boolean isStream() {
        boolean isSpecialFile = Files.exists(path) && !Files.isRegularFile(path);
        return isSpecialFile || isStandardStream();
    }

    /**
     * Whether the path names stdout or stderr. The shell may have redirected them to a regular file, as in {@code
     * --json /dev/stdout >>ci.log}, and opening the path would then empty that file.
     */
    private boolean isStandardStream() {
        return isLinkTo("/dev/stdout") || isLinkTo("/dev/stderr");
    }

    /** Whether the path is a link, such as {@code /dev/fd/1}, that leads to the same place as a standard stream. */
    private boolean isLinkTo(String stream) {
        return Files.isSymbolicLink(path) && FileTree.isSameFile(path, Path.of(stream));
    }
}
