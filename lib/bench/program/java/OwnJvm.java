package bench.program.java;

import module java.base;
import bench.base.Context;
import bench.launch.BenchJvm;
import bench.launch.UserOptions;

/** Prepares child JVMs that run this same installation of the bench, such as workers. No shell is involved. */
public final class OwnJvm {

    private OwnJvm() {}

    /** Returns the launcher for the running installation, with the user's JVM options from the environment. */
    public static BenchJvm of(Context context) {
        Context.Installation bench = context.installation();
        return new BenchJvm(
                bench.home().toAbsolutePath(),
                bench.build(),
                bench.cache(),
                bench.archive(),
                new UserOptions(context.environment()));
    }

    /**
     * Prepares a process that runs the bench with these arguments, in the context's folder and environment.
     *
     * @param lifetime selects the JVM's options
     */
    public static ProcessBuilder processBuilder(Context context, BenchJvm.Lifetime lifetime, List<String> arguments) {
        List<String> command = of(context).process(lifetime, arguments).command();
        return context.process(command);
    }
}
