package bench.program.go;

import module java.base;
import bench.base.Context;
import bench.base.io.FileTree;

/** The Go modules that are the user's own: that of the program, and all others that its {@code go.work} uses. */
public final class GoModules {

    private final Path main;
    private final Context context;

    /** By the folder of each module that was asked about. */
    private final Map<Path, Boolean> isOwn = new HashMap<>();

    private GoModules(Path main, Context context) {
        this.main = main;
        this.context = context;
        isOwn.put(main, true);
    }

    /** @param file a source file of the program. The result is empty if it is in no module */
    public static Optional<GoModules> around(Path file, Context context) {
        return moduleOf(file).map(main -> new GoModules(main, context));
    }

    public boolean contains(Path file) {
        return moduleOf(file).filter(module -> isOwn.computeIfAbsent(module, this::isInWorkspace)).isPresent();
    }

    /** Go is asked, because {@code GOWORK} can name another workspace, or turn it off. */
    private boolean isInWorkspace(Path module) {
        try {
            return context.onPath("go").orElse(null) instanceof Path go
                    && new GoCommand(context.in(main), go, Map.of())
                            .run(List.of("list", "-m", "-f", "{{.Dir}}"))
                            .out()
                            .lines()
                            .anyMatch(folder -> FileTree.isSameFile(Path.of(folder), module));
        } catch (IOException e) {
            return false; // its lines are then left out, like those of a library
        }
    }

    private static Optional<Path> moduleOf(Path file) {
        try {
            return FileTree.nearestWith("go.mod", file.toRealPath().getParent());
        } catch (IOException e) {
            return Optional.empty(); // the program was built elsewhere
        }
    }
}
