package bench.node;

import module java.base;
import bench.base.io.FileTree;
import bench.history.Event;
import bench.net.nemesis.Fates.Dice;

/**
 * A node's disk under {@code --power-loss}, where each kill is a power failure. The runtimes only report syncs.
 *
 * <p><b>The model.</b> A file keeps the length that it had at its last sync, and a seeded part of the rest. That part
 * is drawn once from the seed and the file's name. It is nothing for half of all names. A tenth of them are spared, and
 * keep everything, except in the test kit. Names, truncation and overwritten bytes are durable at once. A file that was
 * opened with {@code O_SYNC} or {@code O_DSYNC} loses nothing. If it is unknown which file a call syncs, it syncs all
 * files.
 *
 * <p><b>What it misses.</b> A missing sync of a folder, overwrites without a sync, garbage in the tail of a file, and
 * a torn write to a file that syncs each write. A process is killed only while it waits, so never between a write and
 * the sync that follows it. {@link PowerLossCoverage} notes what a run has missed.
 *
 * <p><b>Bookkeeping.</b> A file is known by its inode, so it can be renamed: see {@link FilePins}.
 */
public final class LossyDisk {

    /**
     * Names the folder to which a process reports. A report is a hard link {@code INODE-LENGTH} or {@code INODE-always}
     * to the synced file, or a folder {@code all}.
     */
    public static final String REPORTS_VARIABLE = "VIRTUAL_TIME_SYNCS";

    /** Lies beside the disks. No node has such a name. */
    static final String BOOKKEEPING = ".syncs";

    private static final long ALWAYS = Long.MAX_VALUE;

    /** A share of more than 1 keeps the whole file, so that one file can be ahead of another. */
    private static final double MAX_SHARE = 1.25;

    private final Path folder;
    private final FilePins pins;
    private final Path reports;
    private final long seed;
    private final boolean sparesNames;
    private final LongSupplier clock;
    private final PowerLossCoverage coverage;

    /** By pin. */
    private final Map<Path, Sync> syncs = new HashMap<>();

    private boolean isTrusted = true;

    /** @param nanos empty if the node has found the file like this at its start */
    private record Sync(long length, OptionalLong nanos) {}

    private interface Action {
        void run() throws IOException;
    }

    /**
     * @param sparesNames false if a file that would keep all its unsynced bytes loses them all instead
     * @param coverage    is shared by all disks of a run
     */
    public LossyDisk(Path folder, long seed, boolean sparesNames, LongSupplier clock, PowerLossCoverage coverage) {
        Path own = folder.resolveSibling(BOOKKEEPING).resolve(folder.getFileName());
        this.folder = folder;
        this.reports = own.resolve("reports");
        this.seed = seed;
        this.sparesNames = sparesNames;
        this.clock = clock;
        this.coverage = coverage;
        try {
            this.pins = new FilePins(own.resolve("pins"));
            Files.createDirectories(reports);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A name for a regular file that outlasts a move, also one from a temporary folder onto this disk. */
    public Optional<Path> find(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(pins.pin(file.toRealPath()));
        } catch (FileSystemException e) {
            if (file.toRealPath().startsWith(folder.toRealPath())) {
                throw e;
            }
            return Optional.empty(); // it is another user's, or on another file system, so only a copy can get here
        }
    }

    /**
     * Frees the space of files that the node has deleted or replaced. A runtime calls this after it has reported files.
     *
     * @param owner the node's process, or empty if the node runs in this JVM
     */
    public void releaseDeletedFiles(Optional<ProcessHandle> owner) {
        unchecked(() -> pins.release(owner).forEach(syncs::remove));
    }

    /** @param pin from {@link #find}. A node may sync a deleted file that it still has open, which has no effect */
    public void sync(Path pin) {
        if (Files.exists(pin)) {
            unchecked(() -> note(pin, Files.size(pin)));
        }
    }

    public void syncEachWrite(Path pin) {
        note(pin, ALWAYS);
    }

    private void note(Path pin, long length) {
        if (length == ALWAYS) {
            coverage.noteSyncOfEachWrite();
        }
        syncs.merge(
                pin,
                new Sync(length, OptionalLong.of(clock.getAsLong())),
                (old, next) -> old.length == ALWAYS ? old : next);
    }

    /** Before a start: no power failure takes what the node finds on its disk. */
    public void keepAll() {
        unchecked(() -> {
            for (Path file : files()) {
                syncs.put(pins.pin(file), new Sync(Files.size(file), OptionalLong.empty()));
            }
        });
    }

    /** The node may have synced any file just now. */
    public void syncUnknownFile() {
        coverage.noteGuess();
        unchecked(() -> {
            for (Path file : files()) {
                sync(pins.pin(file));
            }
        });
    }

    /** The node may sync any file at any time, until its next start. */
    public void distrust() {
        coverage.noteGuess();
        isTrusted = false;
    }

    public Path reports() {
        return reports;
    }

    /** Takes the reports of a process's turn. They have no order, so the greatest length of a file counts. */
    public void readReports() {
        unchecked(() -> {
            Map<Path, Long> lengths = new HashMap<>();
            boolean syncsAll = false;
            for (Path report : FileTree.children(reports).toList()) {
                String length = report.getFileName().toString().replaceFirst(".*-", "");
                if (length.equals("all")) {
                    syncsAll = true;
                } else {
                    long synced = length.equals("always") ? ALWAYS : Long.parseLong(length);
                    lengths.merge(pins.pin(report), synced, Math::max);
                }
                coverage.noteSyncOfProcess();
                Files.delete(report);
            }
            lengths.forEach(this::note);
            if (syncsAll) {
                syncUnknownFile();
            }
        });
    }

    /** Takes from the files what the node had not synced when it was killed. What is left counts as synced. */
    public List<Event.PowerLoss> powerOn(String node) {
        List<Event.PowerLoss> losses = new ArrayList<>();
        readReports();
        unchecked(() -> {
            for (Path file : isTrusted ? files() : List.<Path>of()) {
                shorten(node, file).ifPresent(losses::add);
            }
            pins.releaseAll();
        });
        syncs.clear();
        isTrusted = true;
        keepAll();
        return losses;
    }

    private Optional<Event.PowerLoss> shorten(String node, Path file) throws IOException {
        Path pin = pins.pin(file);
        Optional<Sync> last = Optional.ofNullable(syncs.get(pin));
        long size = Files.size(file);
        long synced = Math.min(size, last.map(Sync::length).orElse(0L));
        String name = folder.relativize(file).toString();
        long kept = Math.min(size, synced + (long) (keptShare(name) * (size - synced)));
        OptionalLong syncedNanos = last.map(Sync::nanos).orElse(OptionalLong.empty());
        syncs.put(pin, new Sync(kept, syncedNanos)); // so that it loses nothing more under another of its names
        if (synced == size) {
            return Optional.empty();
        }
        if (kept == size) {
            coverage.noteSparedFile(name);
            return Optional.empty();
        }
        if (kept > synced) {
            coverage.noteTornFile(syncedNanos.isPresent());
        }
        Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(file);
        Files.setPosixFilePermissions(file, Set.of(PosixFilePermission.OWNER_WRITE));
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(kept);
        }
        Files.setPosixFilePermissions(file, permissions);
        return Optional.of(new Event.PowerLoss(node, name, size - kept, kept, syncedNanos));
    }

    /** It does not depend on the time or the number of the kill, so a shrunk run loses what the whole one has lost. */
    private double keptShare(String file) {
        Dice dice = Dice.of(seed, "disk " + file);
        double share = dice.nextBoolean() ? 0 : dice.nextDouble(MAX_SHARE);
        return share >= 1 && !sparesNames ? 0 : share;
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(each -> Files.isRegularFile(each, LinkOption.NOFOLLOW_LINKS)).sorted().toList();
        }
    }

    private static void unchecked(Action action) {
        try {
            action.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
