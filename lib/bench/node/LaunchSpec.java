package bench.node;

import module java.base;

/** How a node's program is started. */
public record LaunchSpec(List<String> words, Path folder, Map<String, String> environment) {

    /** The variable that names a folder of the node's own, which outlives a kill. */
    public static final String DISK = "MAELSTROM_DISK";

    /** Stands for the node's disk in words and variables, which cannot contain it otherwise. */
    private static final String ANY_DISK = "\0";

    /** What concerns only the process that has it: our own variables, and a connection with its parent. */
    private static final Pattern PRIVATE =
            Pattern.compile(
                    "(?s)(LD_PRELOAD|VIRTUAL_TIME_\\w+|MAELSTROM_CHILD_MARK"
                            + "|GOMAXPROCS|GODEBUG|NODE_CHANNEL_\\w+)=.*");

    /** Starts the same program as a process that runs. (Linux knows all of it.) */
    public static LaunchSpec of(long pid) throws IOException {
        Path process = Path.of("/proc/" + pid);
        List<String> words = new ArrayList<>(strings(process.resolve("cmdline")));
        Path program = process.resolve("exe").toRealPath();
        Path named = Path.of(words.getFirst());
        // The name is often short, and some programs go by it: a virtual environment of Python is such a name.
        if (!named.isAbsolute() || !Files.exists(named) || !named.toRealPath().equals(program)) {
            words.set(0, program.toString());
        }
        Map<String, String> environment = new HashMap<>();
        strings(process.resolve("environ")).stream()
                .filter(variable -> !PRIVATE.matcher(variable).matches())
                .map(variable -> variable.split("=", 2))
                .filter(parts -> parts.length == 2)
                .forEach(parts -> environment.put(parts[0], parts[1]));
        String disk = environment.get(DISK);
        if (disk != null) { // whoever has started this process may have told it in other ways, too
            words.replaceAll(word -> word.replace(disk, ANY_DISK));
            environment.replaceAll((_, value) -> value.replace(disk, ANY_DISK));
        }
        return new LaunchSpec(List.copyOf(words), process.resolve("cwd").toRealPath(), environment);
    }

    /** The same, with another program. */
    public LaunchSpec of(Path program) {
        List<String> others = new ArrayList<>(words);
        others.set(0, program.toString());
        return new LaunchSpec(others, folder, environment);
    }

    public static boolean isShell(String command) {
        return command.matches("(.*/)?(ba|da|k|z|fi)?sh");
    }

    public Path program() {
        return Path.of(words.getFirst());
    }

    private static List<String> strings(Path file) throws IOException {
        return List.of(Files.readString(file).split("\0"));
    }

    /** For a simulated node. */
    public ProcessBuilder builder(NodeContext around) {
        ProcessBuilder builder = builder(around.disk().get());
        around.lossyDisk()
                .ifPresent(disk -> builder.environment().put(LossyDisk.REPORTS_VARIABLE, disk.reports().toString()));
        return builder;
    }

    public ProcessBuilder builder(Path disk) {
        UnaryOperator<String> filled = text -> text.replace(ANY_DISK, disk.toString());
        ProcessBuilder builder = new ProcessBuilder(words.stream().map(filled).toList()).directory(folder.toFile());
        builder.environment().clear();
        environment.forEach((name, value) -> builder.environment().put(name, filled.apply(value)));
        builder.environment().put(DISK, disk.toString());
        return builder;
    }
}
