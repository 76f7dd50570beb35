package bench.course.discover;

import module java.base;
import bench.base.Context;
import bench.program.ExecDiagnostics;
import bench.program.ShellWords;
import bench.program.discover.FoundProgram;
import bench.program.discover.NodeRecognizer;
import bench.program.discover.PythonEnvironment;
import bench.program.java.Build;

/**
 * Finds another way to start a program whose usual command fails. For example, {@code python3 nodes/echo.py} fails if
 * the script has relative imports, but {@code python3 -m nodes.echo} works.
 */
record AlternativeCommands(Context context, ToolBuilds toolBuilds) {

    /** Returns the command to try next, or empty if there is none. A TypeScript project is compiled for this. */
    Optional<List<String>> find(FoundProgram program) throws IOException, InterruptedException {
        String file = program.file().toString();
        if (file.endsWith(".ts")) {
            return toolBuilds.compileTypeScript(program.file()).map(script -> List.of("node", script.toString()));
        }

        // A jar or its launcher may need a newer Java than the user's, so these get the bench's own JDK.
        if (file.endsWith(".jar")) {
            return Optional.of(List.of(Build.Jdk.current().java().toString(), "-jar", file));
        }
        if (NodeRecognizer.isGradleLauncher(program.file())) {
            return Optional.of(List.of("JAVA_HOME=" + System.getProperty("java.home"), file));
        }

        // The launcher of a .NET assembly may be unable to find the runtime.
        if (Files.exists(Path.of(file + ".dll"))) {
            return Optional.of(List.of("dotnet", file + ".dll"));
        }

        if (file.endsWith(".py")) {
            Optional<List<String>> asModule = PythonEnvironment.asModule(program.file(), context);
            if (asModule.isPresent()) {
                return asModule;
            }
        }
        return withUsualInterpreter(program);
    }

    /** Returns a command that ignores a script's shebang line, and uses the usual interpreter for its extension. */
    private Optional<List<String>> withUsualInterpreter(FoundProgram program) {
        Optional<List<String>> interpreter = ExecDiagnostics.usualInterpreter(program.file(), context);
        boolean isInstalled = interpreter.isPresent() && context.onPath(interpreter.get().getFirst()).isPresent();
        if (!isInstalled) {
            return Optional.empty();
        }

        List<String> variables =
                program.commandLine().stream().takeWhile(ShellWords.ASSIGNMENT.asMatchPredicate()).toList();
        List<String> command = new ArrayList<>(variables);
        command.addAll(interpreter.get());
        command.add(program.file().toString());
        return command.equals(program.commandLine()) ? Optional.empty() : Optional.of(List.copyOf(command));
    }
}
