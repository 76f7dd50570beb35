package bench.program.discover;

import module java.base;
import bench.base.Context;
import bench.base.io.LenientText;
import bench.program.discover.ProgramFinder.Found;

/** Starts a Python program in its project's virtual environment, which has its dependencies. */
final class PythonEnvironment {

    private static final Pattern PYTHON = Pattern.compile("python(3[\\d.]*)?");
    private static final Pattern ENV_SHEBANG = Pattern.compile("\\A#! *\\S*/env +(?:-S +)?(.+)");
    private static final int SHEBANG_BYTES = 200;

    private PythonEnvironment() {}

    /** Replaces the Python that the program would take from the PATH, if its project has an environment. */
    static Found applyTo(Found program, Path top, Context context) {
        return interpreter(program.file(), top, context)
                .map(python -> {
                    List<String> command = explicitCommand(program);
                    return PYTHON.matcher(command.getFirst()).matches()
                            ? program.startedBy(Stream.concat(python.stream(), command.stream().skip(1)).toList())
                            : program;
                })
                .orElse(program);
    }

    /** The command for the Python of the nearest environment, from the file's folder up to the repository's top. */
    static Optional<List<String>> interpreter(Path file, Path top, Context context) {
        return Stream.iterate(file.getParent(), folder -> folder != null && folder.startsWith(top), Path::getParent)
                .flatMap(folder -> existing(folder).or(() -> madeByUv(folder, context)).stream())
                .findFirst();
    }

    private static Optional<List<String>> existing(Path project) {
        return Stream.of(".venv/bin/python", "venv/bin/python")
                .map(project::resolve)
                .filter(Files::isExecutable)
                .findFirst()
                .map(python -> List.of(python.toString()));
    }

    private static Optional<List<String>> madeByUv(Path project, Context context) {
        return Files.exists(project.resolve("uv.lock")) && context.onPath("uv").isPresent()
                ? Optional.of(List.of("uv", "run", "--quiet", "--frozen", "--project", project.toString(), "python"))
                : Optional.empty();
    }

    /** The program's command. If only its first line names the interpreter, that is put in front. */
    private static List<String> explicitCommand(Found program) {
        if (program.words().size() > 1) {
            return program.words();
        }
        Stream<String> interpreter =
                ENV_SHEBANG
                        .matcher(LenientText.headOrEmpty(program.file(), SHEBANG_BYTES))
                        .results()
                        .flatMap(line -> Stream.of(line.group(1).split("\\s+")));
        return Stream.concat(interpreter, program.words().stream()).toList();
    }
}
