package bench.program.discover;

import module java.base;
import bench.base.Context;
import bench.base.io.LenientText;
import bench.program.discover.ProgramFinder.Found;

/** Lets a Python script in a subfolder import a module at the top of its repository, where Python does not look. */
final class PythonPath {

    private static final Pattern IMPORT = Pattern.compile("(?m)^(?:from|import)\\s+(\\w+)");
    private static final int HEAD_BYTES = 10_000;

    private PythonPath() {
    }

    /** The same program, started with {@code PYTHONPATH} if one of its imports is found only at the top. */
    static Found addIfNeeded(Found program, Path top, Context context) {
        Path file = program.file();
        String given = context.environment().getOrDefault("PYTHONPATH", "");
        String variable = "PYTHONPATH=" + (given.isEmpty() ? "" : given + File.pathSeparator) + top;
        try {
            boolean isNeeded = program.name().endsWith(".py") && IMPORT.matcher(LenientText.head(file, HEAD_BYTES))
                    .results().map(match -> match.group(1))
                    .anyMatch(module -> hasModule(top, module) && !hasModule(file.getParent(), module));
            return !isNeeded ? program : new Found(program.name(), file,
                    Stream.concat(Stream.of(variable), program.words().stream()).toList(), program.sign());
        } catch (IOException e) {
            return program; // its test says why it cannot be read
        }
    }

    private static boolean hasModule(Path folder, String name) {
        String[] sources = folder.resolve(name).toFile().list((_, file) -> file.endsWith(".py"));
        return Files.exists(folder.resolve(name + ".py")) || sources != null && sources.length > 0;
    }
}
