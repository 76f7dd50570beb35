package bench.course;

import module java.base;
import bench.base.Version;
import bench.base.io.AtomicFile;
import bench.base.io.LenientText;
import bench.run.storage.Store;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores the {@link Progress} of a folder twice: in {@code store/}, where other programs read it, and beside it,
 * because people delete {@code store/} to free space. Either copy restores the other.
 *
 * <p>A copy that cannot be read is never overwritten. No trouble with these files costs a verdict or a hint: it becomes
 * a note, and this object remembers what it could not write.
 */
public final class ProgressFiles {

    private static final Path OWN_FOLDER = Path.of(".maelstrom-progress");
    private static final Path OWN_COPY = OWN_FOLDER.resolve("progress.json");
    private static final Path STORE_COPY = Path.of("store", "progress.json");

    private final Path folder;
    private final Consumer<String> notes;
    private final Set<String> noted = new HashSet<>();
    private Progress known = Progress.NONE;

    /** @param notes gets each problem once */
    public ProgressFiles(Path folder, Consumer<String> notes) {
        this.folder = folder;
        this.notes = notes;
    }

    public Progress read() {
        load(OWN_COPY);
        load(STORE_COPY);
        return known;
    }

    /** Applies a change to the newest progress, while other threads and commands wait. It must be idempotent. */
    public void update(UnaryOperator<Progress> change) {
        known = change.apply(known);
        synchronized (ProgressFiles.class) { // a file lock excludes only other processes
            try (FileChannel lock =
                            FileChannel.open(
                                    Store.ignoredFolder(folder.resolve(OWN_FOLDER)).resolve("lock"),
                                    StandardOpenOption.CREATE,
                                    StandardOpenOption.WRITE);
                    FileLock _ = lock.lock()) {
                List<Path> readable = Stream.of(OWN_COPY, STORE_COPY).filter(this::load).toList();
                known = change.apply(known);
                for (Path copy : readable) {
                    Store.ignoredFolder(folder.resolve(copy.getParent()));
                    AtomicFile.write(
                            folder.resolve(copy),
                            JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(known) + "\n");
                }
            } catch (IOException e) {
                note("the progress could not be written: " + Store.reason(e));
            }
        }
    }

    /** Adds a copy to what is known. Returns false if it exists and cannot be read. */
    private boolean load(Path copy) {
        try {
            if (Files.exists(folder.resolve(copy))) {
                known = known.merge(parse(copy, LenientText.read(folder.resolve(copy))));
            }
            return true;
        } catch (LenientText.Unreadable e) {
            note(e.getMessage() + ". The file stays as it is, until you repair or delete it");
        } catch (Version.Newer e) {
            note(e.getMessage() + ". The file stays as it is");
        } catch (IOException e) {
            note(Store.reason(e));
        }
        return false;
    }

    private static Progress parse(Path copy, String text) {
        try {
            Progress progress =
                    text.isBlank()
                            ? Progress.NONE // a full disk leaves that
                            : Objects.requireNonNullElse(
                                    JsonMapper.shared().readValue(text, Progress.class), Progress.NONE);
            Version.check(copy, progress.version());
            return progress;
        } catch (JacksonException e) {
            throw new LenientText.Unreadable(copy, text, e);
        }
    }

    private void note(String text) {
        if (noted.add(text)) {
            notes.accept(text);
        }
    }
}
