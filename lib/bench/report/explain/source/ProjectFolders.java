package bench.report.explain.source;

import module java.base;
import bench.base.io.FileTree;

/** Finds and lists the folders in which the sources of a built program may be, such as the project above its jar. */
final class ProjectFolders {

    /** A folder that contains one of these is a project or a module. */
    private static final List<String> PROJECT_MARKERS =
            List.of(
                    "src",
                    ".git",
                    "pom.xml",
                    "build.gradle",
                    "build.gradle.kts",
                    "settings.gradle",
                    "settings.gradle.kts");

    /** Enough parent folders to get from {@code nodes/app/build/install/app/lib/app.jar} to its project. */
    private static final int MAX_LEVELS_UP = 8;

    /** The listing of a folder stops at about this many files. The home folder, for example, would take too long. */
    private static final int MAX_FILES = 20_000;

    private ProjectFolders() {}

    /**
     * Returns the given folder, or the folder of the given file, followed by the modules and projects above it in the
     * same repository, nearest first.
     */
    static List<Path> enclosingFolders(Path place) {
        Path folder = Files.isDirectory(place) ? place : place.getParent();
        List<Path> folders = new ArrayList<>();
        folders.add(folder);

        for (int level = 0; level < MAX_LEVELS_UP && folder != null && folder.getParent() != null; level++) {
            if (isProject(folder)) {
                folders.add(folder);
            }
            if (Files.exists(folder.resolve(".git"))) {
                break; // the root of the repository
            }
            folder = folder.getParent();
        }
        return folders;
    }

    private static boolean isProject(Path folder) {
        return PROJECT_MARKERS.stream().map(folder::resolve).anyMatch(Files::exists);
    }

    /** Lists what is below a folder, breadth first. Does not enter hidden folders, or the store with the runs. */
    static List<Path> listFiles(Path folder) {
        List<Path> files = new ArrayList<>(FileTree.children(folder).sorted().toList());
        for (int i = 0; i < files.size() && files.size() < MAX_FILES; i++) {
            Path file = files.get(i);
            if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS) && !isHiddenOrStore(file)) {
                FileTree.children(file).sorted().forEach(files::add);
            }
        }
        return files;
    }

    /** Whether a folder is hidden, or holds stored runs. A symbolic link named {@code latest} marks the latter. */
    private static boolean isHiddenOrStore(Path folder) {
        return folder.getFileName().toString().startsWith(".") || Files.isSymbolicLink(folder.resolve("latest"));
    }
}
