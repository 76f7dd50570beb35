package bench.node;

import module java.base;

/**
 * Gives each file on a node's disk a stable name, so that a {@link LossyDisk} can track the file across renames.
 *
 * <p>That name is a <i>pin</i>: a hard link to the file, in a folder outside the disk. A pin also keeps the file's
 * inode number in use. Otherwise a new file could get the inode number of a deleted one, and inherit its syncs.
 *
 * <p>A pin keeps the bytes of a file that the node has deleted or replaced, so it must be released eventually. Checking
 * all pins each time would be too slow for a node with thousands of files. Instead, a pin is checked with exponential
 * backoff: once 1, 2, 4, 8 and so on later pins have been created. Measured in new pins, a deleted file is then kept
 * for at most as long as it had existed.
 */
final class FilePins {

    private final Path folder;
    private final Map<Object, Pin> byInode = new HashMap<>();
    private final Map<Long, Pin> byNumber = new HashMap<>();

    /** The numbers of the pins that the next call of {@link #release} checks. */
    private final Set<Long> dueForCheck = new TreeSet<>();

    /** The file name of the next pin. No name is used twice, because an open file may still refer to a released pin. */
    private long nextNumber;

    /** @param inode the {@linkplain BasicFileAttributes#fileKey key} of the pinned file */
    private record Pin(long number, Object inode, Path link) {}

    /** @param folder where the pins are created. It must be on the same file system as the node's disk */
    FilePins(Path folder) throws IOException {
        this.folder = Files.createDirectories(folder);
    }

    /** Returns the pin of a regular file, creating it if the file has none. */
    Path pin(Path file) throws IOException {
        Object inode = inodeOf(file);
        if (!byInode.containsKey(inode)) {
            createPin(file, inode);
        }
        return byInode.get(inode).link;
    }

    private void createPin(Path file, Object inode) throws IOException {
        Path link = Files.createLink(folder.resolve(Long.toString(nextNumber)), file);
        Pin pin = new Pin(nextNumber, inode, link);
        nextNumber++;
        byInode.put(inode, pin);
        byNumber.put(pin.number, pin);

        // The pins that have just reached an age of 1, 2, 4, 8 and so on are due for a check.
        for (long age = 1; age <= pin.number; age *= 2) {
            dueForCheck.add(pin.number - age);
        }
    }

    /**
     * Checks the pins that are due, and releases those whose files the node has deleted.
     *
     * @param owner the node's process, or empty if the node runs in-process
     * @return the released pins
     */
    List<Path> release(Optional<ProcessHandle> owner) throws IOException {
        List<Path> released = new ArrayList<>();
        for (long number : dueForCheck) {
            Pin pin = byNumber.get(number); // null if it was released earlier
            if (pin != null && canRelease(pin, owner)) {
                Files.delete(pin.link);
                byInode.remove(pin.inode);
                byNumber.remove(number);
                released.add(pin.link);
            }
        }
        dueForCheck.clear();
        return released;
    }

    void releaseAll() throws IOException {
        for (Pin pin : byNumber.values()) {
            Files.delete(pin.link);
        }
        byInode.clear();
        byNumber.clear();
        dueForCheck.clear();
    }

    /**
     * Whether the pin is the last link to its file, and the node's process does not have the file open. The process may
     * yet link an open {@code O_TMPFILE} file into its disk, and Linux refuses that once a file has lost its last link.
     */
    private static boolean canRelease(Pin pin, Optional<ProcessHandle> owner) throws IOException {
        int linkCount = (Integer) Files.getAttribute(pin.link, "unix:nlink");
        if (linkCount != 1) {
            return false;
        }
        return owner.isEmpty() || !mayHaveOpen(owner.get(), pin.inode);
    }

    /** Whether the process has a file descriptor for this inode, or its descriptors cannot be read. */
    private static boolean mayHaveOpen(ProcessHandle process, Object inode) {
        try (Stream<Path> descriptors = Files.list(Path.of("/proc", Long.toString(process.pid()), "fd"))) {
            for (Path descriptor : descriptors.toList()) {
                if (inode.equals(inodeOf(descriptor))) {
                    return true;
                }
            }
            return false;
        } catch (IOException | UncheckedIOException _) {
            return true; // The process is exiting, or hides its files. Keeping a pin only costs space.
        }
    }

    private static Object inodeOf(Path file) throws IOException {
        return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
    }
}
