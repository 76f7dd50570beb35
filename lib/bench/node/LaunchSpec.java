package bench.node;

import module java.base;
import bench.base.os.Children;
import bench.program.FileHead;
import bench.program.ShellWords;

/**
 * Describes how to start a node's program as a process. All nodes of a test share one description; only their disks
 * differ.
 *
 * @param commandLine       the command line: the program, followed by its arguments
 * @param folder      the working directory
 * @param environment all environment variables of the process. It inherits no others
 */
public record LaunchSpec(List<String> commandLine, Path folder, Map<String, String> environment) {

    /** The environment variable that names the node's disk: a folder of its own, which survives a kill. */
    public static final String DISK = "MAELSTROM_DISK";

    /** Stands for the path of the node's disk. No real argument or variable can contain a NUL character. */
    private static final String DISK_PLACEHOLDER = "\0";

    /**
     * Matches the {@code NAME=value} entries that must not be copied from one process to another: the variables that
     * the bench sets itself, and those that describe the IPC channel from a Node.js process to its parent.
     */
    private static final Pattern PER_PROCESS_VARIABLE =
            Pattern.compile(
                    "(?s)(LD_PRELOAD|VIRTUAL_TIME_\\w+|MAELSTROM_CHILD_MARK"
                            + "|GOMAXPROCS|GODEBUG|NODE_CHANNEL_\\w+)=.*");

    /** Returns how to start another instance of a running process. Reads {@code /proc}, and so needs Linux. */
    public static LaunchSpec of(long pid) throws IOException {
        Path procFolder = Path.of("/proc/" + pid);
        List<String> command = readCommand(procFolder);
        Map<String, String> environment = readEnvironment(procFolder);

        // A start script may have copied the disk's path into arguments and other variables.
        String disk = environment.get(DISK);
        if (disk != null) {
            command.replaceAll(argument -> argument.replace(disk, DISK_PLACEHOLDER));
            environment.replaceAll((_, value) -> value.replace(disk, DISK_PLACEHOLDER));
        }
        return new LaunchSpec(List.copyOf(command), procFolder.resolve("cwd").toRealPath(), environment);
    }

    /**
     * Returns the command line of a process, with an absolute path as its program.
     *
     * <p>{@code argv[0]} is often a bare name, and is then replaced by the executable's real path. An absolute link to
     * the executable stays, because some programs depend on it: Python finds its virtual environment that way.
     */
    private static List<String> readCommand(Path procFolder) throws IOException {
        List<String> command = new ArrayList<>(readNulSeparated(procFolder.resolve("cmdline")));
        Path executable = procFolder.resolve("exe").toRealPath();
        Path argv0 = Path.of(command.getFirst());
        boolean leadsToExecutable = argv0.isAbsolute() && Files.exists(argv0) && argv0.toRealPath().equals(executable);
        if (!leadsToExecutable) {
            command.set(0, executable.toString());
        }
        return command;
    }

    private static Map<String, String> readEnvironment(Path procFolder) throws IOException {
        Map<String, String> environment = new HashMap<>();
        for (String entry : readNulSeparated(procFolder.resolve("environ"))) {
            String[] nameAndValue = entry.split("=", 2);
            if (nameAndValue.length == 2 && !PER_PROCESS_VARIABLE.matcher(entry).matches()) {
                environment.put(nameAndValue[0], nameAndValue[1]);
            }
        }
        return environment;
    }

    private static List<String> readNulSeparated(Path file) throws IOException {
        return List.of(Files.readString(file).split("\0"));
    }

    /** Returns a copy that starts another program with the same arguments, folder and environment. */
    public LaunchSpec of(Path program) {
        List<String> command = new ArrayList<>(commandLine);
        command.set(0, program.toString());
        return new LaunchSpec(command, folder, environment);
    }

    public Path program() {
        return Path.of(commandLine.getFirst());
    }

    /** Returns a builder for the process of a simulated node. Under {@code --power-loss}, it reports its syncs. */
    public ProcessBuilder builder(NodeContext context) {
        ProcessBuilder builder = builder(context.disk().get());
        if (context.faults().lossyDisk().isPresent()) {
            Path reports = context.faults().lossyDisk().get().syncReportFolder();
            builder.environment().put(LossyDisk.REPORTS_VARIABLE, reports.toString());
        }
        return builder;
    }

    /** Returns a builder for the process of a node that has this folder as its disk. */
    public ProcessBuilder builder(Path disk) {
        List<String> command = commandLine.stream().map(argument -> substituteDiskPath(argument, disk)).toList();
        ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
        if (needsOwnSession()) {
            builder.command(Children.inOwnSession(command, environment));
        }

        Map<String, String> variables = builder.environment();
        variables.clear();
        environment.forEach((name, value) -> variables.put(name, substituteDiskPath(value, disk)));
        variables.put(DISK, disk.toString());
        return builder;
    }

    /**
     * Whether the command starts a shell, which often cleans up with {@code kill 0}. Other programs get no session.
     * Those that signal their group first call {@code setpgid} or {@code setsid}, which fails in a session's leader.
     */
    private boolean needsOwnSession() {
        boolean makesSessionItself = program().endsWith("setsid");
        return !makesSessionItself
                && commandLine.stream().anyMatch(word -> ShellWords.isShell(word) || isShellScript(word));
    }

    private boolean isShellScript(String word) {
        File file = new File(word).isAbsolute() ? new File(word) : new File(folder.toFile(), word);
        if (!file.isFile()) { // unlike a Path, a File takes any argument
            return false;
        }
        return FileHead.of(file.toPath()).isShellScript();
    }

    private static String substituteDiskPath(String text, Path disk) {
        return text.replace(DISK_PLACEHOLDER, disk.toString());
    }
}
