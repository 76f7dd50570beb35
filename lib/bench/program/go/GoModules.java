package bench.program.go;

import module java.base;
import bench.base.Context;
import bench.base.io.FileTree;

/**
 * Tells the user's own Go files from those of libraries. The user's modules are the program's module, and all other
 * modules of its workspace ({@code go.work}).
 */
public final class GoModules {

    /** The folder with the program's {@code go.mod}. */
    private final Path mainModule;

    private final Context context;

    /** The answers so far, by the folder of each module. Finding an answer costs a run of {@code go}. */
    private final Map<Path, Boolean> isUserModule = new HashMap<>();

    private GoModules(Path mainModule, Context context) {
        this.mainModule = mainModule;
        this.context = context;
        isUserModule.put(mainModule, true);
    }

    /** Returns the modules of the program that has this source file, or empty if the file is in no module. */
    public static Optional<GoModules> ofSourceFile(Path file, Context context) {
        return moduleOf(file).map(module -> new GoModules(module, context));
    }

    /** Whether a path is in the folder where Go keeps downloaded modules. */
    public static boolean isInModuleCache(String file) {
        return file.contains("/pkg/mod/");
    }

    /** Whether a path shows its file to be part of a third-party module, which is downloaded or vendored. */
    public static boolean isDependency(String file) {
        return isInModuleCache(file) || file.contains("/vendor/");
    }

    /** Whether a source file belongs to one of the user's modules. */
    public boolean contains(Path file) {
        Optional<Path> module = moduleOf(file);
        if (module.isEmpty()) {
            return false;
        }
        return isUserModule.computeIfAbsent(module.get(), this::isInWorkspace);
    }

    /**
     * Whether the program's workspace uses this module. Reading {@code go.work} would not do, because the variable
     * {@code GOWORK} can name another workspace, or turn workspaces off.
     */
    private boolean isInWorkspace(Path module) {
        Optional<GoCommand> go = GoCommand.onPath(context);
        if (go.isEmpty()) {
            return false;
        }
        try {
            String moduleFolders = go.get().in(mainModule).run(List.of("list", "-m", "-f", "{{.Dir}}")).out();
            return moduleFolders.lines().anyMatch(folder -> FileTree.isSameFile(Path.of(folder), module));
        } catch (IOException e) {
            return false; // the module then counts as a library, so reports do not show its source lines
        }
    }

    private static Optional<Path> moduleOf(Path file) {
        try {
            return FileTree.nearestFolderContaining("go.mod", file.toRealPath().getParent());
        } catch (IOException e) {
            return Optional.empty(); // the file is missing, because the program was built on another machine
        }
    }
}
