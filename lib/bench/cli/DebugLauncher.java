package bench.cli;

import module java.base;
import bench.base.Context;
import bench.base.os.Children;
import bench.base.shell.Arguments;
import bench.launch.BenchJvm;
import bench.program.ShellWords;
import bench.program.java.OwnJvm;

/**
 * Implements {@code --debug}: starts a command again, in a new JVM that waits for a debugger to attach. The nodes run
 * inside that JVM, so a breakpoint stops all of them.
 */
public record DebugLauncher(Context context) {

    /** The JVM option that loads the debug agent, and suspends the JVM until a debugger attaches. A port follows. */
    private static final String JDWP_AGENT = "-agentlib:jdwp=transport=dt_socket,server=y,suspend=y,address=127.0.0.1:";

    /** Where a project usually keeps its Java sources, in the order in which they are tried. */
    private static final List<String> USUAL_SOURCE_FOLDERS = List.of("src/main/java", "src");

    /**
     * Prints how to attach a debugger, runs the command in the new JVM, and returns its exit status.
     *
     * @param arguments the arguments after {@code maelstrom}
     * @param program   the script or compiled program that the user wants to debug
     */
    public int run(Arguments arguments, Path program) throws IOException, InterruptedException {
        int port = freePort();
        Context withAgent = context.with(Context.JAVA_OPTIONS, JDWP_AGENT + port);
        ProcessBuilder jvm = OwnJvm.processBuilder(withAgent, BenchJvm.Lifetime.SHORT, arguments.all()).inheritIO();

        printHowToAttach(port, program);
        return Children.await(Children.start(jvm));
    }

    private void printHowToAttach(int port, Path program) {
        String sourcePath = ShellWords.join(List.of(sourceFolder(program).toString()));
        String withIde = "Attach an IDE (remote JVM, localhost:" + port + ")";
        String withJdb = "jdb -sourcepath " + sourcePath + " -attach " + port;
        context.out()
                .println("Debugger: waiting on port " + port + " once Java starts. " + withIde + ", or: " + withJdb);
    }

    /**
     * Returns the folder in which a debugger should look for the program's sources. A compiled program does not say
     * where they are, so this tries the usual places, and falls back to the working directory.
     */
    private Path sourceFolder(Path program) {
        if (program.toString().endsWith(".java")) {
            return program.toAbsolutePath().getParent();
        }
        Path workingDirectory = context.absoluteFolder();
        return USUAL_SOURCE_FOLDERS.stream()
                .map(workingDirectory::resolve)
                .filter(Files::isDirectory)
                .findFirst()
                .orElse(workingDirectory);
    }

    /** Returns a free port on the loopback interface. Binding to port 0 lets the operating system choose it. */
    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
