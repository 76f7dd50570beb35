package bench.engine.sim;

import static bench.engine.sim.StandInRun.require;

import module java.base;
import bench.engine.sim.StandInRun.Call;
import bench.engine.sim.StartScript.OnlyJava;
import bench.engine.sim.StartScript.RunsForEachNode;
import bench.node.LaunchSpec;
import bench.program.java.InstalledJava;
import bench.program.java.JavaCommand;
import bench.program.shell.StartScriptReader;
import bench.program.shell.StartScriptReader.OnlyStartsJava;
import bench.program.shell.StartScriptReader.Refused;

/**
 * Finds out which java command a shell script would run, so that the bench can run that command in-process instead.
 *
 * <p>It runs the script with a <em>stand-in</em>: a small fake {@code java} that only records its arguments and its
 * environment. It makes two such {@link StandInRun}s, to check that the script makes the same call each time. The
 * script's other commands are real, so the script is run only if {@link StartScriptReader} has shown from its text that
 * they do no harm.
 */
public final class JavaStandIn {

    private JavaStandIn() {}

    /** Returns what the shell script in a command does, or empty if the command has no shell script. */
    public static Optional<StartScript> examine(LaunchSpec script) {
        if (ShellScripts.namedByCommand(script.commandLine(), script.folder()).findAny().isEmpty()) {
            return Optional.empty();
        }
        boolean mentionsJava = ShellScripts.mayStartJava(script.commandLine(), script.folder());
        StartScriptReader.Result analysis =
                StartScriptReader.read(script.commandLine(), script.folder(), script.environment(), LaunchSpec.DISK);
        StartScript result =
                switch (analysis) {
                    case Refused(String reason) -> new RunsForEachNode(reason, mentionsJava);
                    case OnlyStartsJava harmless when mentionsJava -> runTwice(script, harmless);
                    case OnlyStartsJava harmless -> needsProcesses(harmless, StandInRun.CHOOSES_OWN_JDK);
                };
        return Optional.of(result);
    }

    /** Runs a harmless script twice with the stand-in, and checks that its call of Java can be made in-process. */
    private static StartScript runTwice(LaunchSpec script, OnlyStartsJava analysis) {
        try {
            Call call = StandInRun.recordCall(script);
            for (String variable : analysis.varying()) {
                require(!call.environment().containsKey(variable), variable + " " + StartScriptReader.VARIES);
            }
            Call secondCall = StandInRun.recordCall(script);
            require(call.equals(secondCall), call.differenceFrom(secondCall) + " differs between two starts");

            Optional<JavaCommand> command = JavaCommand.ofScriptCall(call.args(), call.environment(), call.folder());
            require(command.isPresent(), "with neither a main class nor a jar that has one");

            InstalledJava java = InstalledJava.find(call.java(), command.get());
            boolean redirectsLog = analysis.mayRedirectStderr() && call.redirectsStderr();
            return new OnlyJava(script, command.get(), java.file(), java.whyCannotStart(), redirectsLog);
        } catch (IOException e) {
            return needsProcesses(analysis, "starts Java, but " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException();
        }
    }

    /**
     * Returns the result for a script that starts Java, but cannot be skipped.
     *
     * @param problem continues a sentence that begins with the script's line that starts Java
     */
    private static StartScript needsProcesses(OnlyStartsJava analysis, String problem) {
        return new RunsForEachNode(analysis.line() + " " + problem, /* mentionsJava= */ true);
    }
}
