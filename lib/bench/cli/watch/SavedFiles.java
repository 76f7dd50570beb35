package bench.cli.watch;

import module java.base;

/**
 * Notices files that were saved with a new content.
 *
 * <p>It looks at the files' times and sizes, twenty times a second, which costs next to nothing for the few files of
 * a script. Java's WatchService would need no looking on Linux, but on macOS it looks only every two seconds, and it
 * hears nothing of files that a virtual machine shares with its host. Editors save in several steps: they empty a file
 * and write it, or put another one in its place. So a save counts when nothing has changed for a moment.
 */
final class SavedFiles {

    private static final int IDLE_MILLIS = 50;

    /** The interval while a save is under way. */
    private static final int LOOK_MILLIS = 10;

    /** An editor's steps follow each other within a few milliseconds. */
    private static final int QUIET_LOOKS = 3;

    /** A file that stays empty or missing for longer is meant to be so. */
    private static final int MOST_LOOKS = 100;

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final Supplier<List<Path>> files;
    private Map<Path, List<Object>> stamps;
    private Map<Path, ByteBuffer> contents;

    /** @param files which files to look at: asked at the start, and again after each change */
    SavedFiles(Supplier<List<Path>> files) {
        this.files = files;
        takeNote();
    }

    /** Waits until the content of files has changed since the last call, and returns these files. */
    List<Path> await() throws InterruptedException {
        while (true) {
            Thread.sleep(IDLE_MILLIS);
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

    private void takeNote() {
        List<Path> watched = files.get();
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
