package bench.cli.watch;

import module java.base;
import bench.base.io.FolderEvents;

/**
 * Notices files that were saved with a new content.
 *
 * <p>It looks at the files' times and sizes whenever their folders change. Editors save in several steps: they empty a
 * file and write it, or put another one in its place. So a save counts when nothing has changed for a moment.
 */
final class SavedFiles implements AutoCloseable {

    /** For file systems that report no changes. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(300);

    /** The interval while a save is under way. */
    private static final int LOOK_MILLIS = 10;

    /** An editor's steps follow each other within a few milliseconds. */
    private static final int QUIET_LOOKS = 3;

    /** A file that stays empty or missing for longer is meant to be so. */
    private static final int MOST_LOOKS = 100;

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final Supplier<List<Path>> files;
    private final FolderEvents events = new FolderEvents();
    private Map<Path, List<Object>> stamps;
    private Map<Path, ByteBuffer> contents = Map.of();

    /** @param files which files to look at: asked at the start, and again after each change */
    SavedFiles(Supplier<List<Path>> files) {
        this.files = files;
        takeNote();
    }

    /** Waits until the content of files has changed since the last call, and returns these files. */
    List<Path> await() throws InterruptedException {
        while (true) {
            events.await(POLL_INTERVAL);
            if (!stampsOf(stamps.keySet()).equals(stamps)) {
                awaitQuiet();
                Map<Path, ByteBuffer> before = contents;
                takeNote();
                List<Path> saved = contents.keySet().stream()
                        .filter(file -> !contents.get(file).equals(before.getOrDefault(file, contents.get(file))))
                        .toList();
                if (!saved.isEmpty()) {
                    return saved;
                }
            }
        }
    }

    @Override
    public void close() {
        events.close();
    }

    private void takeNote() {
        Set<Path> watched = new LinkedHashSet<>(files.get());
        contents.keySet().stream().filter(Files::notExists).forEach(watched::add); // no search finds a deleted file
        watched.forEach(file -> events.add(file.toAbsolutePath().getParent()));
        stamps = stampsOf(watched); // before the contents: what is written in between is noticed later
        contents = new LinkedHashMap<>();
        watched.forEach(file -> contents.put(file, content(file)));
    }

    private void awaitQuiet() throws InterruptedException {
        Set<Path> watched = stamps.keySet();
        Map<Path, List<Object>> last = stampsOf(watched);
        int quiet = 0;
        for (int looks = 0; looks < MOST_LOOKS && quiet < QUIET_LOOKS; looks++) {
            Thread.sleep(LOOK_MILLIS);
            Map<Path, List<Object>> now = stampsOf(watched);
            boolean unfinished = watched.stream()
                    .anyMatch(file -> file.toFile().length() == 0 && contents.get(file).hasRemaining());
            quiet = now.equals(last) && !unfinished ? quiet + 1 : 0;
            last = now;
        }
    }

    private static Map<Path, List<Object>> stampsOf(Collection<Path> files) {
        Map<Path, List<Object>> stamps = new LinkedHashMap<>();
        files.forEach(file -> stamps.put(file, stamp(file)));
        return stamps;
    }

    /** Differs when a file has been written, or another one has taken its place; empty while there is none. */
    private static List<Object> stamp(Path file) {
        try {
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            return List.of(attributes.lastModifiedTime(), attributes.size(), String.valueOf(attributes.fileKey()));
        } catch (IOException e) {
            return List.of();
        }
    }

    private static ByteBuffer content(Path file) {
        try {
            return ByteBuffer.wrap(Files.readAllBytes(file));
        } catch (IOException e) {
            return NOTHING;
        }
    }
}
