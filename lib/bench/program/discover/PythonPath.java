package bench.program.discover;

import module java.base;
import bench.base.Context;
import bench.base.io.LenientText;
import bench.program.discover.ProgramFinder.Found;

/** Lets a Python script in a subfolder import the other modules of its repository. */
public final class PythonPath {

    private static final Pattern IMPORT = Pattern.compile("(?m)^(?:from|import)\\s+(\\w+)");
    private static final Pattern RELATIVE_IMPORT = Pattern.compile("(?m)^from\\s+(\\.+)");
    private static final int HEAD_BYTES = 10_000;

    private PythonPath() {}

    /** The same program, started with {@code PYTHONPATH} if one of its imports is found only at the top. */
    static Found addIfNeeded(Found program, Path top, Context context) {
        Path file = program.file();
        String given = context.environment().getOrDefault("PYTHONPATH", "");
        String variable = "PYTHONPATH=" + (given.isEmpty() ? "" : given + File.pathSeparator) + top;
        boolean isNeeded =
                program.name().endsWith(".py")
                        && IMPORT.matcher(LenientText.headOrEmpty(file, HEAD_BYTES))
                                .results()
                                .map(match -> match.group(1))
                                .anyMatch(module -> hasModule(top, module) && !hasModule(file.getParent(), module));
        return !isNeeded
                ? program
                : new Found(
                        program.name(),
                        file,
                        Stream.concat(Stream.of(variable), program.words().stream()).toList(),
                        program.sign());
    }

    /** The command that runs a script as a module of its package, if it has relative imports, which need that. */
    public static Optional<List<String>> asModule(Path script, Context repository) throws IOException {
        int levels =
                RELATIVE_IMPORT
                        .matcher(LenientText.head(script, HEAD_BYTES))
                        .results()
                        .mapToInt(dots -> dots.group(1).length())
                        .max()
                        .orElse(0);
        if (levels == 0) {
            return Optional.empty();
        }
        Path root = script.getParent();
        for (int i = 0; root.getParent() != null && (i < levels || Files.exists(root.resolve("__init__.py"))); i++) {
            root = root.getParent();
        }
        String module = root.relativize(script).toString().replaceFirst("\\.py$", "").replace('/', '.');
        List<String> python =
                PythonEnvironment.interpreter(script, repository.absoluteFolder(), repository)
                        .orElse(List.of("python3"));
        return Optional.of(
                Stream.of(List.of("PYTHONPATH=" + root), python, List.of("-m", module)).flatMap(List::stream).toList());
    }

    private static boolean hasModule(Path folder, String name) {
        String[] sources = folder.resolve(name).toFile().list((_, file) -> file.endsWith(".py"));
        return Files.exists(folder.resolve(name + ".py")) || sources != null && sources.length > 0;
    }
}
