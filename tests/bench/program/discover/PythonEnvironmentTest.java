import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.Context;
import bench.program.discover.ProgramFinder;
import bench.program.discover.PythonEnvironment;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A Python program that the scorecard finds is started in its project's virtual environment. */
@Tag("real")
class PythonEnvironmentTest {

    @TempDir private Path folder;
    private Path top;
    private Context context;

    @BeforeEach
    void makeRepository() throws IOException {
        top = Files.createDirectory(folder.resolve("repository")).toRealPath();
        Shell.program(folder.resolve("bin/python3"), "");
        context =
                Contexts.of(
                        Shell.in(top).with("PATH", folder.resolve("bin")),
                        OutputStream.nullOutputStream(),
                        OutputStream.nullOutputStream(),
                        1,
                        Context.NodeLimits.DEFAULT);
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(top.resolve(name).getParent());
        return Files.writeString(top.resolve(name), text);
    }

    private String shown(List<String> command) {
        return String.join(" ", command).replace(top.toString(), ".");
    }

    private List<String> commands() throws IOException {
        return ProgramFinder.findInRepository(top, true, context).stream()
                .map(program -> shown(program.commandLine()))
                .toList();
    }

    @Test
    void theNearestEnvironmentIsUsed() throws IOException {
        Shell.program(top.resolve(".venv/bin/python"), "");
        Shell.program(top.resolve("kafka/venv/bin/python"), "");
        write("echo/main.py", "");
        write("kafka/main.py", "");
        assertEquals(
                List.of("./.venv/bin/python ./echo/main.py", "./kafka/venv/bin/python ./kafka/main.py"), commands());
    }

    @Test
    void aShebangKeepsItsOptionsAndOtherLanguagesTheirCommands() throws IOException {
        Shell.program(top.resolve(".venv/bin/python"), "");
        assertTrue(write("echo", "#!/usr/bin/env -S python3 -u\n").toFile().setExecutable(true));
        write("ids/main.go", "package main\nfunc main() {}");
        Shell.program(top.resolve("kafka"), "");
        assertEquals(List.of("./.venv/bin/python -u ./echo", "./ids", "./kafka"), commands());
    }

    @Test
    void entryPointsMayBeWrittenInAnyFormOfToml() throws IOException {
        write(
                "pyproject.toml",
                "[project]\nscripts = { echo = 'app.echo:main' }\n[tool]\npoetry.scripts.ids = 'b:run'");
        List<String> commands = commands();
        assertEquals(2, commands.size(), commands::toString);
        assertTrue(commands.stream().anyMatch(command -> command.contains("from app.echo import main")));
        assertTrue(commands.stream().anyMatch(command -> command.contains("from b import run")));
    }

    @Test
    void entryPointsAndModulesUseTheEnvironment() throws IOException {
        Shell.program(top.resolve(".venv/bin/python"), "");
        write("pyproject.toml", "[project.scripts]\necho = 'app.echo:main'");
        assertTrue(commands().getFirst().startsWith("./.venv/bin/python -c "), commands()::toString);
        assertEquals(
                "PYTHONPATH=. ./.venv/bin/python -m app.echo",
                shown(PythonEnvironment.asModule(write("app/echo.py", "from . import node"), context).orElseThrow()));
    }

    @Test
    void anEnvironmentOutsideTheRepositoryOrFromAnotherMachineIsIgnored() throws IOException {
        Shell.program(folder.resolve(".venv/bin/python"), "");
        Files.createSymbolicLink(write(".venv/bin/activate", "").resolveSibling("python"), folder.resolve("missing"));
        write("echo.py", "");
        assertEquals(List.of("python3 ./echo.py"), commands());
    }

    @Test
    void uvMakesAMissingEnvironmentIfItIsInstalled() throws IOException {
        write("uv.lock", "");
        write("echo.py", "");
        assertEquals(List.of("python3 ./echo.py"), commands());
        Shell.program(folder.resolve("bin/uv"), "");
        assertEquals(List.of("uv run --quiet --frozen --project . python ./echo.py"), commands());
    }
}
