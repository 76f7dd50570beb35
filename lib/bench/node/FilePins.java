package bench.node;

import module java.base;

/**
 * Hard links outside a node's disk, one for each file that a {@link LossyDisk} knows. Such a pin names its file after a
 * rename, and keeps a new file from getting the inode number, and with it the syncs, of a deleted one.
 *
 * <p>A pin also keeps the bytes of a file that the node has deleted or replaced, so it must be released. To check all
 * pins each time would be too slow for a node with thousands of files. So a pin is checked when 1, 2, 4, 8 and so on
 * later pins have been made. Counted in new pins, a dead file then stays at most as long as it has lived.
 */
final class FilePins {

    private final Path folder;
    private final Map<Object, Pin> byInode = new HashMap<>();
    private final Map<Long, Pin> byNumber = new HashMap<>();

    /** The numbers of the pins that {@link #release} will check next. */
    private final Set<Long> toCheck = new TreeSet<>();

    /** Names the next pin. No name is used twice, because a node's open file may still refer to a released pin. */
    private long nextNumber;

    private record Pin(long number, Object inode, Path link) {}

    FilePins(Path folder) throws IOException {
        this.folder = Files.createDirectories(folder);
    }

    /** Returns the pin of a regular file, and makes one if it has none. */
    Path pin(Path file) throws IOException {
        Object inode = inodeOf(file);
        if (!byInode.containsKey(inode)) {
            Pin pin = new Pin(nextNumber, inode, Files.createLink(folder.resolve(Long.toString(nextNumber)), file));
            nextNumber++;
            byInode.put(inode, pin);
            byNumber.put(pin.number, pin);
            for (long age = 1; age <= pin.number; age *= 2) {
                toCheck.add(pin.number - age);
            }
        }
        return byInode.get(inode).link;
    }

    /**
     * Deletes the pins that are due for a check, and are the last names of their files.
     *
     * @param owner the node's process, if it has one. The files that it has open stay pinned, because it may yet link
     *              one from {@code O_TMPFILE} into its disk, and Linux refuses that once a file has lost its last link
     * @return the deleted pins
     */
    List<Path> release(Optional<ProcessHandle> owner) throws IOException {
        List<Path> released = new ArrayList<>();
        for (long number : toCheck) {
            Pin pin = byNumber.get(number);
            if (pin == null || !isLastName(pin.link) || owner.isPresent() && mayHaveOpen(owner.get(), pin.inode)) {
                continue;
            }
            Files.delete(pin.link);
            byInode.remove(pin.inode);
            byNumber.remove(number);
            released.add(pin.link);
        }
        toCheck.clear();
        return released;
    }

    void releaseAll() throws IOException {
        for (Pin pin : byNumber.values()) {
            Files.delete(pin.link);
        }
        byInode.clear();
        byNumber.clear();
        toCheck.clear();
    }

    private static boolean isLastName(Path link) throws IOException {
        return (Integer) Files.getAttribute(link, "unix:nlink") == 1;
    }

    private static boolean mayHaveOpen(ProcessHandle process, Object inode) {
        try (Stream<Path> descriptors = Files.list(Path.of("/proc", Long.toString(process.pid()), "fd"))) {
            for (Path descriptor : descriptors.toList()) {
                if (inode.equals(inodeOf(descriptor))) {
                    return true;
                }
            }
            return false;
        } catch (IOException | UncheckedIOException _) {
            return true; // the process is ending, or hides its files; a pin that stays costs only space
        }
    }

    private static Object inodeOf(Path file) throws IOException {
        return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
    }
}
