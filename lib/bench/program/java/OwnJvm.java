package bench.program.java;

import module java.base;
import bench.base.Context;
import bench.launch.BenchJvm;
import bench.launch.UserOptions;

/** Starts further JVMs of the bench that is running, without a shell. */
public final class OwnJvm {

    private OwnJvm() {}

    public static BenchJvm of(Context context) {
        Context.Installation bench = context.installation();
        return new BenchJvm(
                bench.home().toAbsolutePath(),
                bench.build(),
                bench.cache(),
                bench.archive(),
                new UserOptions(context.environment()));
    }

    public static ProcessBuilder process(Context context, BenchJvm.Lifetime lifetime, List<String> arguments) {
        return context.process(of(context).process(lifetime, arguments).command());
    }
}
