package bench.node;

import module java.base;

/**
 * Gives each file on a node's disk a stable name, so that a {@link LossyDisk} can track the file across renames.
 *
 * <p>That name is a <i>tracking link</i>: a hard link to the file, in a folder outside the disk. The link also keeps
 * the file's inode number in use. Otherwise a new file could get the inode number of a deleted one, and inherit its
 * syncs.
 *
 * <p>A link keeps the bytes of a file that the node has deleted or replaced, so it must be released eventually.
 * Checking all links each time would be too slow for a node with thousands of files. Instead, links are numbered, and
 * checked with exponential backoff: link 10 is checked after links 11, 12, 14, 18, 26 and so on have been created.
 * Measured in new links, a deleted file is then kept for at most as long as it had existed.
 */
final class TrackingLinks {

    private final Path folder;
    private final Map<Object, Link> byInode = new HashMap<>();
    private final Map<Long, Link> byNumber = new HashMap<>();

    /** The numbers of the links that the next call of {@link #releaseDeleted} checks. */
    private final Set<Long> dueForCheck = new TreeSet<>();

    /** The name of the next link. No name is used twice, because an open file may still refer to a released link. */
    private long nextNumber;

    /** @param inode the {@linkplain BasicFileAttributes#fileKey key} of the linked file */
    private record Link(long number, Object inode, Path path) {}

    /** @param folder where the links are created. It must be on the same file system as the node's disk */
    TrackingLinks(Path folder) throws IOException {
        this.folder = Files.createDirectories(folder);
    }

    /** Returns the link of a regular file, creating it if the file has none. */
    Path getOrCreate(Path file) throws IOException {
        Object inode = inodeOf(file);
        if (!byInode.containsKey(inode)) {
            create(file, inode);
        }
        return byInode.get(inode).path;
    }

    private void create(Path file, Object inode) throws IOException {
        Path path = Files.createLink(folder.resolve(Long.toString(nextNumber)), file);
        Link link = new Link(nextNumber, inode, path);
        nextNumber++;
        byInode.put(inode, link);
        byNumber.put(link.number, link);

        // The links that have just reached an age of 1, 2, 4, 8 and so on are due for a check.
        for (long age = 1; age <= link.number; age *= 2) {
            dueForCheck.add(link.number - age);
        }
    }

    /**
     * Checks the links that are due, and releases those whose files the node has deleted.
     *
     * @param owner the node's process, or empty if the node runs in-process
     * @return the released links
     */
    List<Path> releaseDeleted(Optional<ProcessHandle> owner) throws IOException {
        List<Path> released = new ArrayList<>();
        for (long number : dueForCheck) {
            Link link = byNumber.get(number); // null if it was released earlier
            if (link != null && canRelease(link, owner)) {
                Files.delete(link.path);
                byInode.remove(link.inode);
                byNumber.remove(number);
                released.add(link.path);
            }
        }
        dueForCheck.clear();
        return released;
    }

    void releaseAll() throws IOException {
        for (Link link : byNumber.values()) {
            Files.delete(link.path);
        }
        byInode.clear();
        byNumber.clear();
        dueForCheck.clear();
    }

    /**
     * Whether this is the last link to its file, and the node's process does not have the file open. The process may
     * yet link an open {@code O_TMPFILE} file into its disk, and Linux refuses that once a file has lost its last link.
     */
    private static boolean canRelease(Link link, Optional<ProcessHandle> owner) throws IOException {
        int linkCount = (Integer) Files.getAttribute(link.path, "unix:nlink");
        if (linkCount != 1) {
            return false;
        }
        return owner.isEmpty() || !mayHaveOpen(owner.get(), link.inode);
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
            return true; // The process is exiting, or hides its files. Keeping a link only costs space.
        }
    }

    private static Object inodeOf(Path file) throws IOException {
        return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
    }
}
