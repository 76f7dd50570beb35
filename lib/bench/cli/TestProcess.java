package bench.cli;

import module java.base;
import bench.base.Context;
import bench.base.os.Children;
import bench.base.os.CommandLauncher;
import bench.base.shell.Arguments;
import bench.program.ShellWords;
import bench.search.pool.Crew;
import bench.search.seeds.Variants;

/** Starts {@code maelstrom} again in child processes: as workers, or for a debugger. */
public record TestProcess(Context context, CommandLauncher launcher) {

    /** Processes that serve as {@link bench.search.pool.SeedWorker}s for these runs. */
    public Crew crew(String bin, List<String> args, Variants runs) {
        Arguments serve = new Arguments(args).startingWith("test", "--serve", "--bin", bin, "--");
        return new Crew(context, launcher, command(serve), runs);
    }

    private List<String> command(Arguments words) {
        return words.startingWith(context.home().resolve("lib/bin/maelstrom").toString()).all();
    }

    /** {@code --debug}: the same command in a JVM that waits for a debugger; a breakpoint stops all nodes. */
    public int debug(Arguments words, Path script) throws IOException, InterruptedException {
        int port = freePort();
        ProcessBuilder builder = context.process(command(words)).inheritIO();
        builder.environment().put(Context.JAVA_OPTIONS,
                "-agentlib:jdwp=transport=dt_socket,server=y,suspend=y,address=127.0.0.1:" + port);
        context.out().println("Debugger: waiting on port " + port + " once Java says so. Attach an IDE (remote JVM, "
                + "localhost:" + port + "), or: jdb -sourcepath "
                + ShellWords.join(List.of(script.toAbsolutePath().getParent().toString())) + " -attach " + port);
        return Children.await(Children.start(builder));
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
