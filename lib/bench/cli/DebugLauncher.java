package bench.cli;

import module java.base;
import bench.base.Context;
import bench.base.os.Children;
import bench.base.shell.Arguments;
import bench.launch.BenchJvm;
import bench.program.ShellWords;
import bench.program.java.OwnJvm;

/** {@code --debug}: starts the same command in a JVM that waits for a debugger. A breakpoint stops all nodes. */
public record DebugLauncher(Context context) {

    public int run(Arguments words, Path program) throws IOException, InterruptedException {
        int port = freePort();
        ProcessBuilder builder =
                OwnJvm.process(
                                context.with(
                                        Context.JAVA_OPTIONS,
                                        "-agentlib:jdwp=transport=dt_socket,server=y,suspend=y,address=127.0.0.1:"
                                                + port),
                                BenchJvm.Lifetime.SHORT,
                                words.all())
                        .inheritIO();
        context.out()
                .println(
                        "Debugger: waiting on port "
                                + port
                                + " once Java starts. Attach an IDE (remote JVM, "
                                + "localhost:"
                                + port
                                + "), or: jdb -sourcepath "
                                + ShellWords.join(List.of(sourceFolder(program).toString()))
                                + " -attach "
                                + port);
        return Children.await(Children.start(builder));
    }

    /** A compiled program does not say where its sources are, so this takes the usual places. */
    private Path sourceFolder(Path program) {
        if (program.toString().endsWith(".java")) {
            return program.toAbsolutePath().getParent();
        }
        return Stream.of("src/main/java", "src")
                .map(context.absoluteFolder()::resolve)
                .filter(Files::isDirectory)
                .findFirst()
                .orElse(context.absoluteFolder());
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
