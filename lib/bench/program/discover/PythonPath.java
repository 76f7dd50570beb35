package bench.program.discover;

import module java.base;
import bench.base.Context;
import bench.base.io.LenientText;

/**
 * Sets {@code PYTHONPATH} so that a Python script in a subfolder can import the other modules of its repository.
 *
 * <p>By itself, Python looks for local modules only beside the script. So {@code echo/main.py} could not import a
 * {@code node.py} at the top of the repository.
 */
public final class PythonPath {

    /** Matches the start of {@code import net.rpc} and {@code from net import rpc}, where the module is net. */
    private static final Pattern ABSOLUTE_IMPORT = Pattern.compile("(?m)^(?:from|import)\\s+(?<module>\\w+)");

    /** Matches the start of {@code from ..net import rpc}. */
    private static final Pattern RELATIVE_IMPORT = Pattern.compile("(?m)^from\\s+(?<dots>\\.+)");

    /** How much of a script is searched. Imports usually stand at its beginning. */
    private static final int HEAD_BYTES = 10_000;

    private PythonPath() {}

    /** Returns the program with the repository's top folder on its path, if an import is found only in that folder. */
    static FoundProgram addIfNeeded(FoundProgram program, Path top, Context context) {
        if (!program.name().endsWith(".py") || !importsFromTop(program.file(), top)) {
            return program;
        }
        String inherited = context.environment().getOrDefault("PYTHONPATH", "");
        String path = inherited.isEmpty() ? top.toString() : inherited + File.pathSeparator + top;
        List<String> command = Stream.concat(Stream.of("PYTHONPATH=" + path), program.commandLine().stream()).toList();
        return new FoundProgram(program.name(), program.file(), command, program.kind());
    }

    private static boolean importsFromTop(Path script, Path top) {
        Matcher imports = ABSOLUTE_IMPORT.matcher(LenientText.readHeadOrEmpty(script, HEAD_BYTES));
        return imports.results()
                .map(match -> match.group("module"))
                .anyMatch(module -> hasModule(top, module) && !hasModule(script.getParent(), module));
    }

    /** Whether a folder has a module of this name: a Python file, or a subfolder with Python files. */
    private static boolean hasModule(Path folder, String name) {
        if (Files.exists(folder.resolve(name + ".py"))) {
            return true;
        }
        String[] sources = folder.resolve(name).toFile().list((_, file) -> file.endsWith(".py"));
        return sources != null && sources.length > 0; // null if there is no such subfolder
    }

    /**
     * Returns a command that runs a script with {@code python -m}, as a module of its package. Relative imports only
     * work in that way. Empty if the script has none.
     */
    public static Optional<List<String>> asModule(Path script, Context repository) throws IOException {
        int levels = relativeImportLevels(script);
        if (levels == 0) {
            return Optional.empty();
        }
        Path root = importRoot(script, levels);
        String module = root.relativize(script).toString().replaceFirst("\\.py$", "").replace('/', '.');
        Optional<List<String>> python = PythonEnvironment.interpreter(script, repository.absoluteFolder(), repository);

        List<String> command = new ArrayList<>(List.of("PYTHONPATH=" + root));
        command.addAll(python.orElse(List.of("python3")));
        command.addAll(List.of("-m", module));
        return Optional.of(List.copyOf(command));
    }

    /** Returns the greatest number of leading dots among a script's imports, or 0 if it has no relative import. */
    private static int relativeImportLevels(Path script) throws IOException {
        Matcher imports = RELATIVE_IMPORT.matcher(LenientText.head(script, HEAD_BYTES));
        return imports.results().mapToInt(match -> match.group("dots").length()).max().orElse(0);
    }

    /**
     * Returns the folder above the script's outermost package. A folder counts as a package if the relative imports
     * reach it, or if it has an {@code __init__.py}.
     */
    private static Path importRoot(Path script, int levels) {
        Path folder = script.getParent();
        for (int level = 0; folder.getParent() != null; level++) {
            boolean isPackage = level < levels || Files.exists(folder.resolve("__init__.py"));
            if (!isPackage) {
                break;
            }
            folder = folder.getParent();
        }
        return folder;
    }
}
