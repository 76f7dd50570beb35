package bench.node.jvm;

import module java.base;
import bench.base.os.Capability;
import bench.node.LossyDisk;
import bench.node.NodeContext;

/** Opens the disk of a node that runs in the bench's JVM. */
public final class SharedJvmDisk {

    private SharedJvmDisk() {}

    /**
     * Replaces each file by a copy. A killed node has the old ones open in this JVM, and may have locked them. Links,
     * times and permissions stay as they are.
     */
    public static Path open(NodeContext around) {
        Path disk = around.disk().get();
        try {
            for (List<Path> names : files(disk)) {
                Path first = names.getFirst();
                replace(first, Files.copy(first, beside(first), StandardCopyOption.COPY_ATTRIBUTES), around);
                for (Path other : names.subList(1, names.size())) {
                    replace(other, Files.createLink(beside(other), first), around);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        around.lossyDisk().ifPresent(LossyDisk::keepAll); // the copies are new files
        return disk;
    }

    /** The names of each regular file. With hard links, it has several. */
    private static Collection<List<Path>> files(Path disk) throws IOException {
        Map<Object, List<Path>> names = new LinkedHashMap<>();
        try (Stream<Path> all = Files.walk(disk)) {
            for (Path name : all.filter(each -> Files.isRegularFile(each, LinkOption.NOFOLLOW_LINKS)).toList()) {
                Object key = Files.readAttributes(name, BasicFileAttributes.class).fileKey(); // Windows has none
                names.computeIfAbsent(Objects.requireNonNullElse(key, name), _ -> new ArrayList<>()).add(name);
            }
        }
        return names.values();
    }

    private static Path beside(Path file) {
        return file.resolveSibling(UUID.randomUUID().toString());
    }

    private static void replace(Path file, Path copy, NodeContext around) throws IOException {
        try {
            Files.move(copy, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (FileSystemException e) {
            Files.delete(copy);
            around.log()
                    .accept(
                            Capability.REPLACING_OPEN_FILES
                                    .refusal("Closing " + file.getFileName() + " for a killed node")
                                    .orElseThrow(() -> e));
        }
    }
}
