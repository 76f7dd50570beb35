package bench.course.grade;

import module java.base;
import bench.base.io.FileTree;
import bench.program.Cache;
import bench.run.storage.OwnedRun;

/** Hashes the names and contents of files. Timestamps do not count, because collecting a class's work renews them. */
final class ContentHash {

    /** These change without an edit. */
    private static final Set<String> LEFT_OUT = Set.of(".git", ".grades", ".maelstrom-progress", "__pycache__");

    /** More than a project with its dependencies has. A link may lead to a whole disk. */
    private static final int MAX_FILES = 50_000;

    private ContentHash() {}

    /** The hash of a file, or of everything below a folder. Empty if there are too many files. */
    static Optional<String> ofTree(Path top) throws IOException {
        SortedSet<Path> files = new TreeSet<>();
        Files.walkFileTree(
                top,
                Set.of(FileVisitOption.FOLLOW_LINKS),
                Integer.MAX_VALUE,
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes)
                            throws IOException {
                        return LEFT_OUT.stream().anyMatch(folder::endsWith) || isStoredRun(folder.toRealPath())
                                ? FileVisitResult.SKIP_SUBTREE
                                : FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                        if (!FileTree.isFinderFile(file)) {
                            files.add(file);
                        }
                        return files.size() > MAX_FILES ? FileVisitResult.TERMINATE : FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFileFailed(Path file, IOException why) {
                        return FileVisitResult
                                .CONTINUE; // a cycle of links, or a folder that no program can read either
                    }
                });
        return files.size() > MAX_FILES ? Optional.empty() : Optional.of(of(files));
    }

    private static boolean isStoredRun(Path folder) {
        return folder.resolve("../..").normalize().endsWith("store") && OwnedRun.isInPlace(folder);
    }

    static String of(Collection<Path> files) throws IOException {
        List<Object> parts = new ArrayList<>();
        for (Path file : files) {
            MessageDigest content = Cache.sha256();
            if (Files.isRegularFile(file) && Files.isReadable(file)) {
                try (InputStream in = Files.newInputStream(file)) {
                    in.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), content));
                }
            }
            parts.addAll(List.of(file, Files.isExecutable(file), content.digest()));
        }
        return Cache.key(parts);
    }
}
