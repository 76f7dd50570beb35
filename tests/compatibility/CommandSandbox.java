import module java.base;
import bench.base.io.FileTree;
import tools.jackson.databind.JsonNode;

/** A folder in which the commands of the table run one after the other, the same way on every machine. */
final class CommandSandbox {

    private static final String JSON_FILE = "result.json";

    private final Path folder;
    private final Shell shell;
    private final BiFunction<Shell, String[], Shell.Result> maelstrom;

    /**
     * @param folder    an empty folder
     * @param home      the checkout whose helper the nodes include
     * @param maelstrom runs the command of that checkout
     */
    CommandSandbox(Path folder, Path home, BiFunction<Shell, String[], Shell.Result> maelstrom) throws IOException {
        this.folder = folder.toRealPath();
        this.maelstrom = maelstrom;
        for (Path file : Releases.files(TableRow.FOLDER.resolve("nodes"))) {
            Files.copy(file, folder.resolve(file.getFileName()));
        }
        Files.copy(
                home.resolve("lib/Maelstrom.java"),
                Files.createDirectory(folder.resolve("lib")).resolve("Maelstrom.java"));
        Scripts.compile(List.of(folder.resolve("plain_threads.java")), folder.resolve("classes")); // for plain_start.sh
        for (String program : List.of("upstream/maelstrom", "bin/dot", "bin/git", "bin/gnuplot")) {
            Shell.program(folder.resolve(program), "exit 0");
        }
        this.shell =
                Shell.in(this.folder)
                        .with("CI", "false")
                        .with("JAVA_HOME", System.getProperty("java.home"))
                        .with("PATH", this.folder.resolve("bin") + File.pathSeparator + Shell.path());
    }

    /** Runs a command as if it were the first in this folder, and returns what programs can read of it. */
    JsonNode observe(TableRow command) throws IOException {
        Stream.of("store", ".maelstrom-progress", JSON_FILE).map(folder::resolve).forEach(FileTree::delete);
        Shell own = shell;
        for (Map.Entry<String, String> variable : command.variables().entrySet()) {
            own = own.with(variable.getKey(), variable.getValue());
        }
        List<String> arguments = new ArrayList<>(command.arguments());
        if (command.acceptsJson()) {
            arguments.addAll(
                    arguments.contains("--") ? arguments.indexOf("--") : arguments.size(),
                    List.of("--json", JSON_FILE));
        }
        Shell.Result result = maelstrom.apply(own, arguments.toArray(String[]::new));
        return Observation.of(command, result, folder, folder.resolve(JSON_FILE));
    }
}
