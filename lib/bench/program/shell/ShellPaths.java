package bench.program.shell;

import module java.base;
import bench.program.shell.ShellState.Slot;

/** Resolves the names of files as a shell in this state may. It looks at the file system, and changes nothing there. */
record ShellPaths(ShellState state) {

    private static final Set<String> SYSTEM_FOLDERS = Set.of("/bin", "/usr/bin", "/usr/libexec");

    static String dirname(String name) {
        return Objects.requireNonNullElse(new File(name).getParent(), name.startsWith("/") ? "/" : ".");
    }

    static String basename(String name) {
        return name.substring(name.lastIndexOf('/') + 1);
    }

    static String workTree(String folder) {
        return new File(folder, ".git").exists() ? folder : folder.equals("/") ? "" : workTree(dirname(folder));
    }

    Values absolute(Values names) {
        return names.flatMap(
                name -> name.startsWith("/") ? Values.of(name) : state.get(Slot.FOLDER).concat(Values.of("/" + name)));
    }

    /** With and without following symbolic links, because options choose between the two. */
    Values normalized(Values names) {
        Values paths = absolute(names);
        return paths.mapKnown(path -> Path.of(path).normalize().toString()).or(paths.mapKnown(ShellPaths::real));
    }

    private static String real(String path) {
        try {
            return new File(path).getCanonicalPath();
        } catch (IOException e) {
            return Values.ANY;
        }
    }

    /** If a folder is missing now, {@code cd} may fail, or the script may have made it by then. */
    void changeFolder(Values names) {
        Values folders =
                normalized(names)
                        .flatMap(folder ->
                                new File(folder).isDirectory()
                                        ? Values.of(folder)
                                        : Values.of(folder).or(state.get(Slot.FOLDER)));
        state.set(Slot.FOLDER, folders);
        state.set("PWD", folders);
    }

    /** The files of this name in the folders of the PATH. */
    List<String> onPath(String name) {
        return folders(state.get("PATH"))
                .flatMap(folder -> absolute(Values.of(folder + "/" + name)).all().stream())
                .filter(file -> new File(file).isFile())
                .distinct()
                .toList();
    }

    /** Whether a file is a program of the system, or lies on the PATH that the script has started with. */
    boolean isInstalled(String file) {
        String folder = dirname(file);
        return SYSTEM_FOLDERS.contains(folder)
                || folder.startsWith("/")
                        && folders(state.initial("PATH")).map(File::new).anyMatch(new File(folder)::equals);
    }

    private static Stream<String> folders(Values path) {
        return path.all().stream().flatMap(value -> Stream.of(value.split(":")));
    }
}
