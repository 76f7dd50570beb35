package bench.cli.release;

import module java.base;
import bench.base.os.Children;
import bench.base.os.Platform;

/** Copies the project's files into a package. It leaves out the private files that somebody keeps in a clone. */
final class PublicFiles {

    private PublicFiles() {}

    /**
     * Copies the files whose relative paths match a pattern. From a Git clone, only tracked files are copied, because
     * any other file is somebody's private file.
     */
    static void copyMatching(Path source, Path destination, Pattern wanted) throws IOException {
        Optional<Set<Path>> tracked = trackedByGit(source);
        List<Path> matching;
        try (Stream<Path> files = Files.walk(source)) {
            matching =
                    files.map(source::relativize)
                            .filter(file -> wanted.matcher(Platform.withForwardSlashes(file)).matches())
                            .filter(file -> Files.isRegularFile(source.resolve(file)))
                            .toList();
        }

        for (Path file : matching) {
            boolean isPrivate = tracked.isPresent() && !tracked.get().contains(file);
            if (!isPrivate) {
                Path copy = destination.resolve(file);
                Files.createDirectories(copy.getParent());
                Files.copy(source.resolve(file), copy, StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    /** Returns the relative paths that Git tracks, or nothing if the folder is not a clone or Git lists no file. */
    private static Optional<Set<Path>> trackedByGit(Path folder) {
        if (Files.notExists(folder.resolve(".git"))) {
            return Optional.empty();
        }
        ProcessBuilder listFiles = new ProcessBuilder("git", "-C", folder.toString(), "ls-files", "-z");
        listFiles.redirectError(ProcessBuilder.Redirect.DISCARD);

        String listing;
        try {
            Process git = Children.start(listFiles);
            listing = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return Optional.empty(); // Git is not installed
        }

        if (listing.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Stream.of(listing.split("\0")).map(Path::of).collect(Collectors.toSet()));
    }
}
