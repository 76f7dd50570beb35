package bench.program.shell;

import module java.base;
import bench.program.FileHead;
import bench.program.shell.ShellState.Slot;

/**
 * Works out which files a name in a shell script may refer to, given the possible values of the script's working
 * folder and PATH. It reads the real file system, but changes nothing there.
 *
 * <p>A name with an unknown part contains a null character ({@link Values#ANY}). That is why this class mostly uses
 * {@link File}, which treats such a name as missing, where {@link Path} would throw.
 */
record ShellPaths(ShellState state) {

    private static final Set<String> SYSTEM_FOLDERS = Set.of("/bin", "/usr/bin", "/usr/libexec");

    /** Returns what the command {@code dirname} prints. */
    static String dirname(String name) {
        String parent = new File(name).getParent();
        if (parent != null) {
            return parent;
        }
        return name.startsWith("/") ? "/" : ".";
    }

    /** Returns the text after the last slash. */
    static String basename(String name) {
        return name.substring(name.lastIndexOf('/') + 1);
    }

    /** Returns the top folder of the Git repository around an absolute folder, or "" if there is none. */
    static String gitWorkTree(String folder) {
        if (new File(folder, ".git").exists()) {
            return folder;
        }
        return folder.equals("/") ? "" : gitWorkTree(dirname(folder));
    }

    /** Resolves relative names against each possible working folder. */
    Values absolute(Values names) {
        Values workingFolders = state.get(Slot.FOLDER);
        return names.flatMap(
                name -> name.startsWith("/") ? Values.of(name) : workingFolders.concat(Values.of("/" + name)));
    }

    /**
     * Returns absolute paths without {@code .} and {@code ..}. The result has each path both with and without its
     * symbolic links resolved, because options such as {@code cd -P} choose between the two.
     */
    Values normalized(Values names) {
        Values paths = absolute(names);
        Values logical = paths.mapKnown(path -> Path.of(path).normalize().toString());
        Values physical = paths.mapKnown(ShellPaths::resolveLinks);
        return logical.union(physical);
    }

    private static String resolveLinks(String path) {
        try {
            return new File(path).getCanonicalPath();
        } catch (IOException e) {
            return Values.ANY;
        }
    }

    /** Applies {@code cd} to the shell's state. */
    void changeFolder(Values names) {
        Values folders = normalized(names).flatMap(this::foldersAfterCd);
        state.set(Slot.FOLDER, folders);
        state.set("PWD", folders);
    }

    /**
     * Returns the possible working folders after {@code cd}. If the target is missing now, both outcomes are possible:
     * {@code cd} fails, or the script has created the target by then.
     */
    private Values foldersAfterCd(String target) {
        Values ifSuccessful = Values.of(target);
        return new File(target).isDirectory() ? ifSuccessful : ifSuccessful.union(state.get(Slot.FOLDER));
    }

    /** Returns the existing files of this name in all folders that may be on the PATH. */
    List<String> onPath(String name) {
        return foldersOf(state.get("PATH"))
                .flatMap(folder -> absolute(Values.of(folder + "/" + name)).all().stream())
                .filter(file -> new File(file).isFile())
                .distinct()
                .toList();
    }

    /** Whether a file lies in a folder of the system, or on the PATH that the script has inherited. */
    boolean isInstalled(String file) {
        String folder = dirname(file);
        if (SYSTEM_FOLDERS.contains(folder)) {
            return true;
        }
        Stream<File> inheritedPath = foldersOf(state.initial("PATH")).map(File::new);
        return folder.startsWith("/") && inheritedPath.anyMatch(new File(folder)::equals);
    }

    /** Whether a name may refer to a known file that begins with a shebang line. */
    boolean mayBeScript(String name) {
        return absolute(Values.of(name)).all().stream()
                .filter(Values::isKnown)
                .anyMatch(file -> FileHead.of(Path.of(file)).hasShebang());
    }

    private static Stream<String> foldersOf(Values pathVariable) {
        return pathVariable.all().stream().flatMap(value -> Stream.of(value.split(":")));
    }
}
