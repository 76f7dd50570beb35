package bench.program.discover;

import module java.base;
import bench.base.Context;
import bench.program.FileHead;

/** Makes a Python program start in its project's virtual environment, where its dependencies are installed. */
final class PythonEnvironment {

    /** Matches {@code python}, {@code python3} and {@code python3.12}: a Python that is taken from the PATH. */
    private static final Pattern PYTHON_ON_PATH = Pattern.compile("python(3[\\d.]*)?");

    private PythonEnvironment() {}

    /**
     * Returns the program with the Python of its virtual environment. The program is unchanged if it has no such
     * environment, or does not take a Python from the PATH.
     */
    static FoundProgram applyTo(FoundProgram program, Path top, Context context) {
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
    static Optional<List<String>> interpreter(Path file, Path top, Context context) {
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
}
