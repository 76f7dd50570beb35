package bench.engine.parity;

import module java.base;
import bench.base.Lazy;
import bench.engine.BuiltProgram;
import bench.engine.sim.StartScript.OnlyJava;
import bench.node.LaunchSpec;
import bench.program.java.JavaCommand;

/**
 * One way to start a Java program as a real process, for a comparison with its in-process nodes.
 *
 * @param isScript whether the user's start script starts Java, and not the bench
 * @param hidesLog whether that script redirects stderr, so that the bench cannot see logged exceptions
 * @param cache    the stored results for this way of starting
 */
record ProcessLauncher(Supplier<LaunchSpec> launch, boolean isScript, boolean hidesLog, ParityCache cache) {

    /** Returns a launcher that runs the user's start script. */
    static ProcessLauncher viaScript(BuiltProgram program, JavaCommand command, OnlyJava script) throws IOException {
        List<?> launchDetails = List.of(script.java().orElseThrow().toRealPath(), script.redirectsLog());
        ParityCache cache = new ParityCache(program, command, launchDetails);
        return new ProcessLauncher(script::launch, /* isScript= */ true, script.redirectsLog(), cache);
    }

    /** Returns a launcher that starts Java itself. */
    static ProcessLauncher direct(BuiltProgram program, JavaCommand command) throws IOException {
        Supplier<LaunchSpec> launch = new Lazy<>(() -> directLaunch(program, command));
        ParityCache cache = new ParityCache(program, command, List.of());
        return new ProcessLauncher(launch, /* isScript= */ false, /* hidesLog= */ false, cache);
    }

    private static LaunchSpec directLaunch(BuiltProgram program, JavaCommand command) {
        List<String> java = program.build().map(program.builder()::command).orElseGet(command::commandLineForBenchJdk);
        List<String> commandLine = Stream.concat(java.stream(), command.args().stream()).toList();
        Path folder = command.folder().orElse(program.workingFolder());
        return new LaunchSpec(commandLine, folder, command.environment());
    }
}
