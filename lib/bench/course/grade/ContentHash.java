package bench.course.grade;

import module java.base;
import bench.base.io.FileTree;
import bench.program.Cache;
import bench.run.storage.OwnedRun;

/**
 * Hashes the paths, contents and executable bits of files, to detect whether a student's work has changed. Timestamps
 * are ignored, because they change whenever a teacher collects the work again.
 */
final class ContentHash {

    /** Folders whose content changes although nobody has edited the programs. */
    private static final Set<String> IGNORED_FOLDERS = Set.of(".git", ".grades", ".maelstrom-progress", "__pycache__");

    /**
     * The maximum number of files to hash, which is more than a project has with its dependencies. Without a limit, a
     * symlink could make the bench hash a whole disk.
     */
    private static final int MAX_FILES = 50_000;

    private ContentHash() {}

    /** Returns the hash of a file, or of everything below a folder. Returns empty if there are too many files. */
    static Optional<String> ofTree(Path top) throws IOException {
        FileCollector collector = new FileCollector();
        int unlimitedDepth = Integer.MAX_VALUE;
        Files.walkFileTree(top, Set.of(FileVisitOption.FOLLOW_LINKS), unlimitedDepth, collector);
        return collector.hasTooManyFiles() ? Optional.empty() : Optional.of(of(collector.files));
    }

    /** Returns the hash of these files, which depends on their order. */
    static String of(Collection<Path> files) throws IOException {
        List<Object> parts = new ArrayList<>();
        for (Path file : files) {
            byte[] contentDigest = digestOf(file);
            parts.addAll(List.of(file, Files.isExecutable(file), contentDigest));
        }
        return Cache.key(parts);
    }

    /** Returns the SHA-256 of a file's content. Anything but a readable regular file counts as empty. */
    private static byte[] digestOf(Path file) throws IOException {
        boolean hasContent = Files.isRegularFile(file) && Files.isReadable(file);
        return hasContent ? Cache.sha256Of(file) : Cache.sha256().digest();
    }

    /** Collects the files of a tree that count for its hash, and stops when there are too many. */
    private static final class FileCollector extends SimpleFileVisitor<Path> {

        final SortedSet<Path> files = new TreeSet<>();

        boolean hasTooManyFiles() {
            return files.size() > MAX_FILES;
        }

        @Override
        public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) throws IOException {
            boolean isIgnored = IGNORED_FOLDERS.stream().anyMatch(folder::endsWith) || isStoredRun(folder.toRealPath());
            return isIgnored ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (!FileTree.isFinderFile(file)) { // metadata that macOS adds
                files.add(file);
            }
            return hasTooManyFiles() ? FileVisitResult.TERMINATE : FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException cause) {
            // This is a cycle of symlinks, or a folder that the student's program cannot read either.
            return FileVisitResult.CONTINUE;
        }

        /** Whether a folder holds the output of a test run, which the bench writes two levels below {@code store/}. */
        private static boolean isStoredRun(Path folder) {
            return folder.resolve("../..").normalize().endsWith("store") && OwnedRun.isAtOriginalPath(folder);
        }
    }
}
