package bench.cli.course;

import module java.base;
import bench.base.io.AtomicFile;

/** Adds files to a folder, but leaves alone those that exist, because the user may have edited them. */
final class MissingFileWriter {

    private final Path folder;
    private int keptFileCount;

    interface FileCreator {
        void create(Path file) throws IOException;
    }

    MissingFileWriter(Path folder) {
        this.folder = folder;
    }

    /** Returns how many files were not written because they already existed. */
    int keptFileCount() {
        return keptFileCount;
    }

    void addText(String name, String text) throws IOException {
        addIfMissing(name, file -> AtomicFile.create(file, text));
    }

    void addCopy(String name, Path source) throws IOException {
        addIfMissing(name, file -> AtomicFile.write(file, Files.readAllBytes(source)));
    }

    void addIfMissing(String name, FileCreator creator) throws IOException {
        Path file = folder.resolve(name);
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            keptFileCount++;
        } else {
            Files.createDirectories(file.getParent());
            creator.create(file);
        }
    }
}
