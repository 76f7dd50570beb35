package bench.course;

import module java.base;
import bench.base.Version;
import bench.base.io.AtomicFile;
import bench.base.io.LenientText;
import bench.run.storage.Store;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads and writes a user's {@link Progress} through the course, which is stored as JSON in the user's folder.
 *
 * <p>There are two copies: one in {@code store/}, where other programs read it, and a backup outside {@code store/},
 * because people delete that folder to free space. Reading merges the copies, so either one restores the other.
 *
 * <p>A problem with these files must not keep the user from getting a verdict or a hint. So problems are reported as
 * notes instead of being thrown, and this object keeps in memory what it could not write. A copy that cannot be read is
 * never overwritten.
 */
public final class ProgressFiles {

    private static final Path BACKUP_FOLDER = Path.of(".maelstrom-progress");
    private static final Path BACKUP_COPY = BACKUP_FOLDER.resolve("progress.json");
    private static final Path STORE_COPY = Path.of("store", "progress.json");
    private static final List<Path> COPIES = List.of(BACKUP_COPY, STORE_COPY);

    private final Path folder;
    private final Consumer<String> notes;
    private final Set<String> reportedProblems = new HashSet<>();

    /** Everything that this object has read from the files, together with its own updates. */
    private Progress known = Progress.NONE;

    /** @param notes receives a sentence about each problem with the files, but never the same sentence twice */
    public ProgressFiles(Path folder, Consumer<String> notes) {
        this.folder = folder;
        this.notes = notes;
    }

    /** Returns the current progress, including what other commands have stored in the meantime. */
    public Progress read() {
        mergeCopies();
        return known;
    }

    /**
     * Applies a change to the newest progress and stores the result, while other threads and processes wait.
     *
     * @param change must be idempotent, because it is applied twice: first in memory, in case the files cannot be
     *     locked, and again after the files have been read under the lock
     */
    public void update(UnaryOperator<Progress> change) {
        known = change.apply(known);

        // The file lock excludes other processes. A second thread of this JVM would not wait for it, but would get an
        // OverlappingFileLockException, so threads take turns here first.
        synchronized (ProgressFiles.class) {
            try (FileChannel lockFile = openLockFile();
                    FileLock _ = lockFile.lock()) {
                List<Path> safeToOverwrite = mergeCopies();
                known = change.apply(known);
                for (Path copy : safeToOverwrite) {
                    write(copy);
                }
            } catch (IOException e) {
                report("the progress could not be written: " + Store.reason(e));
            }
        }
    }

    private FileChannel openLockFile() throws IOException {
        Path lockFile = Store.ignoredFolder(folder.resolve(BACKUP_FOLDER)).resolve("lock");
        return FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    private void write(Path copy) throws IOException {
        Store.ignoredFolder(folder.resolve(copy.getParent())); // creates the folder if it is missing
        String json = JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(known);
        AtomicFile.write(folder.resolve(copy), json + "\n");
    }

    /** Merges both copies into {@link #known}. Returns the copies that may be overwritten: readable or missing ones. */
    private List<Path> mergeCopies() {
        List<Path> safeToOverwrite = new ArrayList<>();
        for (Path copy : COPIES) {
            try {
                mergeCopy(copy);
                safeToOverwrite.add(copy);
            } catch (LenientText.Unreadable e) {
                report(e.getMessage() + ". The file stays as it is, until you repair or delete it");
            } catch (Version.Newer e) {
                report(e.getMessage() + ". The file stays as it is");
            } catch (IOException e) {
                report(Store.reason(e));
            }
        }
        return safeToOverwrite;
    }

    private void mergeCopy(Path copy) throws IOException {
        Path file = folder.resolve(copy);
        if (Files.exists(file)) {
            known = known.merge(parse(copy, LenientText.readUtf8(file)));
        }
    }

    private static Progress parse(Path copy, String json) {
        try {
            // A full disk leaves a blank file, and the JSON text "null" is parsed as null.
            Progress parsed = json.isBlank() ? null : JsonMapper.shared().readValue(json, Progress.class);
            Progress progress = Objects.requireNonNullElse(parsed, Progress.NONE);
            Version.check(copy, progress.version());
            return progress;
        } catch (JacksonException e) {
            throw new LenientText.Unreadable(copy, e);
        }
    }

    private void report(String problem) {
        boolean isNew = reportedProblems.add(problem);
        if (isNew) {
            notes.accept(problem);
        }
    }
}
