package bench.program;

import module java.base;
import bench.base.ActivityListener;
import bench.base.io.FileTree;
import bench.base.io.TemporaryFolder;
import bench.launch.AotArchiveBuilder;

/**
 * The user's folder for downloads and builds. Several commands may use it at once. Whatever has its final name is
 * complete, because it was assembled elsewhere and then moved.
 *
 * @param activities is told when another command keeps this one waiting
 * @param memo       the builds that this command need not check again
 */
public record Cache(Path folder, ActivityListener activities, BuildMemo memo) {

    /** How a line on stderr begins that is no complaint. */
    public static final String WAITING = "maelstrom: waiting for another command that builds in ";

    private static final int KEPT_BUILDS = 20;
    private static final int KEPT_GO_FOLDERS = 20; // most have one executable of about 3 MB
    private static final int KEPT_ANSWERS = 100;
    private static final int KEPT_ARCHIVE_FILES = 2 * 5; // an archive of 24 MB, and its checksum

    private static final int SILENT_WAIT_MILLIS = 1000;
    private static final int RETRY_MILLIS = 20;

    /** A build that was used within this time may still be in use: a test can last 1,000,000 s, almost 12 days. */
    private static final Duration LONGEST_RUN = Duration.ofDays(14);

    /** A work folder older than this was left behind by a killed command, because no command works that long. */
    private static final Duration LONGEST_WORK = Duration.ofHours(1);

    /** The given folder, or a temporary one for this process if that cannot be written to. */
    public static Cache at(Path folder, ActivityListener activities) {
        try {
            Files.createDirectories(folder);
            return folder.toFile().canWrite() ? new Cache(folder.toRealPath(), activities, BuildMemo.NONE)
                    : temporary(activities);
        } catch (IOException e) {
            return temporary(activities);
        }
    }

    private static Cache temporary(ActivityListener activities) {
        try {
            Path folder = TemporaryFolder.create("gossip-glomers-").path(); // it lasts until the JVM ends
            return new Cache(folder, activities, BuildMemo.NONE);
        } catch (IOException e) {
            throw new InstallException("maelstrom: cannot write to a cache folder: " + e.getMessage());
        }
    }

    public Cache with(BuildMemo other) {
        return new Cache(folder, activities, other);
    }

    public interface Action<T> {
        T run() throws IOException;
    }

    /** Runs an action while no other thread or process runs one; fails if the disk is full, for example. */
    public <T> T exclusively(Action<T> action) {
        synchronized (Cache.class) {
            try (FileChannel file = FileChannel.open(folder.resolve("lock"), StandardOpenOption.CREATE,
                    StandardOpenOption.WRITE); FileLock _ = lock(file)) {
                return action.run();
            } catch (FileLockInterruptionException | ClosedByInterruptException e) {
                throw new CancellationException("interrupted");
            } catch (IOException e) {
                String places = folder + " or in " + System.getProperty("java.io.tmpdir");
                throw new InstallException("maelstrom: a build cannot write in " + places + ": " + e.getMessage());
            }
        }
    }

    /** Waits for other commands, with a message if that takes more than a moment. */
    private FileLock lock(FileChannel file) throws IOException {
        for (int waited = 0; waited < SILENT_WAIT_MILLIS; waited += RETRY_MILLIS) {
            FileLock lock = file.tryLock();
            if (lock != null) {
                return lock;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RETRY_MILLIS));
        }
        activities.note(WAITING + folder);
        return file.lock();
    }

    /** A new folder in which to assemble files, on the same disk as their final place. */
    public Path workFolder() throws IOException {
        return Files.createTempDirectory(folder, "work");
    }

    /** A name for what is built from these parts. Byte arrays count as they are, anything else as its text. */
    public static String key(List<?> parts) {
        MessageDigest digest = sha256();
        for (Object part : parts) {
            byte[] bytes = part instanceof byte[] array ? array : part.toString().getBytes();
            digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(0, bytes.length));
            digest.update(bytes);
        }
        return HexFormat.of().formatHex(digest.digest(), 0, 16);
    }

    /** Returns the SHA-256 of a file's content. */
    public static byte[] sha256Of(Path file) throws IOException {
        MessageDigest digest = sha256();
        Files.copy(file, new DigestOutputStream(OutputStream.nullOutputStream(), digest));
        return digest.digest();
    }

    public static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every Java platform has SHA-256", e);
        }
    }

    /** The place of one of the {@code builds}, {@code archives}, JBang's {@code answers}, or {@code parity} results. */
    public Path place(String kind, String key) throws IOException {
        return Files.createDirectories(folder.resolve(kind)).resolve(key);
    }

    /**
     * Returns the folder for one build of a Go program, or for one patched library, and marks it as just used. Creating
     * such a folder removes others that were not used for long.
     */
    public Path goFolder(String name) throws IOException {
        Path entry = place("go", name);
        if (Files.notExists(entry)) {
            Files.createDirectories(entry);
            prune(entry.getParent(), "", KEPT_GO_FOLDERS, LONGEST_RUN);
        }
        touch(entry);
        return entry;
    }

    /** Marks an entry as just used, so that it is the last to be pruned. Another command may have pruned it already. */
    public static void touch(Path entry) {
        entry.toFile().setLastModified(System.currentTimeMillis());
    }

    /** Removes what was not used for long, and everything that killed processes left behind. */
    void prune() throws IOException {
        prune(place("builds", ""), "", KEPT_BUILDS, LONGEST_RUN);
        prune(place("answers", ""), "", KEPT_ANSWERS, Duration.ZERO);
        prune(place("parity", ""), "", KEPT_ANSWERS, LONGEST_RUN);
        prune(place(AotArchiveBuilder.NODE_ARCHIVES, ""), "", KEPT_ARCHIVE_FILES, Duration.ZERO);
        prune(folder, "work", 0, LONGEST_WORK);
    }

    /** Removes all entries of a folder but the newest, and those that are younger than this. */
    private static void prune(Path folder, String prefix, int kept, Duration age) throws IOException {
        FileTime oldest = FileTime.from(Instant.now().minus(age));
        try (Stream<Path> entries = Files.list(folder)) {
            entries.filter(entry -> entry.getFileName().toString().startsWith(prefix))
                    .map(entry -> Map.entry(entry, FileTree.lastModified(entry))) // a sort would ask many times
                    .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder())).skip(kept)
                    .filter(entry -> entry.getValue().compareTo(oldest) < 0).map(Map.Entry::getKey).toList()
                    .forEach(FileTree::delete);
        }
    }
}
