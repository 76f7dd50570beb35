package bench.node.jvm;

import module java.base;
import bench.base.os.Capability;
import bench.node.LossyDisk;
import bench.node.NodeContext;
import bench.node.NodeDisks;

/**
 * Prepares the disk of an in-process node, so that a restarted node does not find its files still open or locked.
 *
 * <p>When a process is killed, the operating system closes its files and releases their locks. A killed in-process node
 * keeps both, because the JVM lives on. So each file is replaced by a copy, which nobody has opened or locked.
 */
public final class SharedJvmDisk {

    private SharedJvmDisk() {}

    /** Replaces each file on the node's disk by a copy, and returns the disk. Links, times and permissions are kept. */
    public static Path open(NodeContext context) {
        Path disk = context.disk().get();
        try {
            for (List<Path> hardLinks : groupHardLinks(disk)) {
                replaceByCopy(hardLinks, context);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        // The copies are new files, which would count as unsynced.
        context.faults().lossyDisk().ifPresent(LossyDisk::markAllDurable);
        return disk;
    }

    /** Returns a list of paths for each regular file. A file has several paths if it has hard links. */
    private static Collection<List<Path>> groupHardLinks(Path disk) throws IOException {
        Map<Object, List<Path>> pathsByFile = new LinkedHashMap<>();
        for (Path path : NodeDisks.regularFiles(disk)) {
            Object inode = Files.readAttributes(path, BasicFileAttributes.class).fileKey(); // null on Windows
            Object identity = Objects.requireNonNullElse(inode, path);
            pathsByFile.computeIfAbsent(identity, _ -> new ArrayList<>()).add(path);
        }
        return pathsByFile.values();
    }

    /** Copies one file, and points all its hard links to the copy. */
    private static void replaceByCopy(List<Path> hardLinks, NodeContext context) throws IOException {
        Path first = hardLinks.getFirst();
        Path copy = Files.copy(first, temporarySibling(first), StandardCopyOption.COPY_ATTRIBUTES);
        replace(first, copy, context);

        for (Path oldLink : hardLinks.subList(1, hardLinks.size())) {
            Path newLink = Files.createLink(temporarySibling(oldLink), first);
            replace(oldLink, newLink, context);
        }
    }

    private static Path temporarySibling(Path file) {
        return file.resolveSibling(UUID.randomUUID().toString());
    }

    /** Renames the replacement over the file. If the system cannot replace open files, logs that and goes on. */
    private static void replace(Path file, Path replacement, NodeContext context) throws IOException {
        try {
            Files.move(replacement, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (FileSystemException e) {
            Files.delete(replacement);
            String action = "Closing " + file.getFileName() + " for a killed node";
            Optional<String> unsupported = Capability.REPLACING_OPEN_FILES.refusal(action);
            if (unsupported.isEmpty()) {
                throw e;
            }
            context.log().accept(unsupported.get());
        }
    }
}
