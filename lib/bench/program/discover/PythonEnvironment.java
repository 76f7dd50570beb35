package bench.program.discover;

import module java.base;
import bench.base.Context;
import bench.base.io.LenientText;
import bench.program.FileHead;

/**
 * Makes a Python program find its modules. Its dependencies are installed in its project's virtual environment, so it
 * must start with the Python of that environment. And by itself, Python looks for local modules only beside the script,
 * so {@code echo/main.py} needs a {@code PYTHONPATH} to import a {@code node.py} at the top of the repository.
 */
public final class PythonEnvironment {

    /** Matches {@code python}, {@code python3} and {@code python3.12}: a Python that is taken from the PATH. */
    private static final Pattern PYTHON_ON_PATH = Pattern.compile("python(3[\\d.]*)?");

    /** Matches the start of {@code import net.rpc} and {@code from net import rpc}, where the module is net. */
    private static final Pattern ABSOLUTE_IMPORT = Pattern.compile("(?m)^(?:from|import)\\s+(?<module>\\w+)");

    /** Matches the start of {@code from ..net import rpc}. */
    private static final Pattern RELATIVE_IMPORT = Pattern.compile("(?m)^from\\s+(?<dots>\\.+)");

    /** How much of a script is searched. Imports usually stand at its beginning. */
    private static final int HEAD_BYTES = 10_000;

    private PythonEnvironment() {}

    /** Returns the program with the interpreter and the path that it needs, in the repository below {@code top}. */
    static FoundProgram applyTo(FoundProgram program, Path top, Context context) {
        return withPythonPath(withVirtualEnvironment(program, top, context), top, context);
    }

    /**
     * Returns the program with the Python of its virtual environment. The program is unchanged if it has no such
     * environment, or does not take a Python from the PATH.
     */
    private static FoundProgram withVirtualEnvironment(FoundProgram program, Path top, Context context) {
        Optional<List<String>> python = interpreter(program.file(), top, context);
        if (python.isEmpty()) {
            return program;
        }
        List<String> command = commandWithInterpreter(program);
        if (!PYTHON_ON_PATH.matcher(command.getFirst()).matches()) {
            return program;
        }
        Stream<String> pythonArguments = command.stream().skip(1);
        return program.withCommand(Stream.concat(python.get().stream(), pythonArguments).toList());
    }

    /**
     * Returns the command that starts the Python of the nearest virtual environment. The search goes from the file's
     * folder up to {@code top}, the top folder of the repository.
     */
    private static Optional<List<String>> interpreter(Path file, Path top, Context context) {
        for (Path folder = file.getParent(); folder != null && folder.startsWith(top); folder = folder.getParent()) {
            Optional<List<String>> python = interpreterOfProject(folder, context);
            if (python.isPresent()) {
                return python;
            }
        }
        return Optional.empty();
    }

    /** Prefers an existing environment. Without one, {@code uv run} can create an environment from its lock file. */
    private static Optional<List<String>> interpreterOfProject(Path project, Context context) {
        for (String environment : List.of(".venv", "venv")) {
            Path python = project.resolve(environment).resolve("bin/python");
            if (Files.isExecutable(python)) {
                return Optional.of(List.of(python.toString()));
            }
        }
        if (Files.exists(project.resolve("uv.lock")) && context.onPath("uv").isPresent()) {
            return Optional.of(List.of("uv", "run", "--quiet", "--frozen", "--project", project.toString(), "python"));
        }
        return Optional.empty();
    }

    /** Returns the program's command. If that is just a file, the interpreter of its shebang line is put in front. */
    private static List<String> commandWithInterpreter(FoundProgram program) {
        if (program.commandLine().size() > 1) {
            return program.commandLine();
        }
        Stream<String> interpreter = FileHead.of(program.file()).shebangCommand().orElse(List.of()).stream();
        return Stream.concat(interpreter, program.commandLine().stream()).toList();
    }

    /** Returns the program with the repository's top folder on its path, if an import is found only in that folder. */
    private static FoundProgram withPythonPath(FoundProgram program, Path top, Context context) {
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
        Optional<List<String>> python = interpreter(script, repository.absoluteFolder(), repository);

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
