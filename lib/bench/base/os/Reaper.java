package bench.base.os;

import module java.base;

/**
 * Kills the bench's {@link Children} if the bench ends without doing that itself, as after {@code kill -9}.
 *
 * <p>A shell in a session of its own reads a pipe from the bench, on which each line lists the running children. The
 * system closes that pipe however the bench ends. The shell then replaces itself with a JVM that runs {@link #main}. At
 * a normal end, the bench kills the shell first, so that usually no such JVM starts.
 */
final class Reaper {

    /** Without setsid, the shell also gets the signals of the bench's terminal, and must outlast them. */
    private static final String SCRIPT =
            """
            trap '' HUP INT QUIT TERM TSTP
            while read -r line; do pids=$line; done
            exec "$@" $pids
            """;

    /** These let the JVM start quickly, and with little memory. */
    private static final List<String> JVM_OPTIONS =
            List.of("-Xmx64m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:CompressedClassSpaceSize=32m");

    private final Process shell;

    /** @param mark what the environment of each child contains */
    Reaper(String mark) throws IOException {
        List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", SCRIPT, "maelstrom-reaper"));
        command.add(Platform.java(Path.of(System.getProperty("java.home"))).toString());
        command.addAll(JVM_OPTIONS);
        command.addAll(List.of("-cp", classPath().toString(), Reaper.class.getName(), mark));

        ProcessBuilder builder = new ProcessBuilder();
        builder.command(Children.inOwnSession(command, builder.environment()));
        builder.environment().keySet().removeIf(name -> name.contains("JAVA") || name.equals(Children.MARK));
        builder.directory(new File("/"));
        builder.redirectOutput(ProcessBuilder.Redirect.DISCARD).redirectError(ProcessBuilder.Redirect.DISCARD);
        shell = builder.start();
    }

    private static Path classPath() {
        return Path.of(URI.create(Reaper.class.getProtectionDomain().getCodeSource().getLocation().toString()));
    }

    /** Lists the children that still run. A process that has ended must not be listed, because its id is reused. */
    synchronized void watch(Collection<Process> children) {
        StringJoiner line = new StringJoiner(" ", "", "\n");
        children.stream().filter(Process::isAlive).forEach(child -> line.add(Long.toString(child.pid())));
        try {
            shell.getOutputStream().write(line.toString().getBytes(StandardCharsets.US_ASCII));
            shell.getOutputStream().flush();
        } catch (IOException e) {
            // The shell has been killed, usually by dismiss(). The bench itself needs nothing from it.
        }
    }

    /** Ends the reaper, when the bench has killed its children. */
    void dismiss() {
        shell.toHandle().destroyForcibly();
        shell.onExit().join();
    }

    /** @param arguments the mark, and then the ids of the children */
    public static void main(String... arguments) {
        List<ProcessHandle> children =
                Stream.of(arguments).skip(1).flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)).stream()).toList();
        Children.kill(children, arguments[0]);
    }
}
