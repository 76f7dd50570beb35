package bench.cli.course;

import module java.base;
import bench.base.Context;
import bench.base.UsageException;
import bench.base.io.AtomicFile;
import bench.base.io.Resource;
import bench.base.os.Platform;
import bench.program.ShellWords;
import javax.lang.model.SourceVersion;

/**
 * Writes the starter for a workload of the user's own, and a node with the same messages, so that a test runs at once.
 *
 * <p>The workload includes the sources of the API with {@code //SOURCES}, as a node includes the helper. The bench does
 * not need that, but JBang and IDEs do. Outside this project, the folder gets copies of these libraries.
 */
record WorkloadStarter(Context context, Path file) {

    private static final String SUFFIX = "Workload.java";
    private static final String TEMPLATES = "bench/cli/course/starters/";

    // The libraries, by their paths in this project and in a user's folder.
    private static final String HELPER = "lib/Maelstrom.java";
    private static final List<String> API =
            List.of("lib/bench/spec/WorkloadSpec.java", "lib/bench/spec/LinearizableSpec.java");

    /** Whether a file is named like a workload. */
    static boolean isFor(Path file) {
        return file.toString().endsWith(SUFFIX);
    }

    void create() throws IOException {
        Path typedFolder = file.toAbsolutePath().getParent();
        UsageException.require(Files.isDirectory(typedFolder), "There is no folder " + typedFolder);
        UsageException.require(Files.notExists(file), context.shown(file) + " already exists, and is left as it is");
        boolean isClassName = SourceVersion.isIdentifier(className());
        UsageException.require(
                isClassName, file.getFileName() + " must be named like a class, as BankWorkload.java is");

        Path folder = typedFolder.toRealPath();
        Path home = context.home().toRealPath();
        Path libraryRoot = folder.startsWith(home) ? home : folder;
        copyMissingLibraries(home, libraryRoot);

        Path node = file.resolveSibling(nodeName());
        boolean hasNode = Files.exists(node);
        UnaryOperator<String> include = library -> Platform.relative(folder, libraryRoot.resolve(library));
        if (!hasNode) {
            AtomicFile.create(node, filled("workload_node.java.txt").replace("{helper}", include.apply(HELPER)));
        }
        String api = API.stream().map(include).collect(Collectors.joining(" "));
        AtomicFile.create(file, filled("Workload.java.txt").replace("{api}", api));
        printNextSteps(context.shown(node), hasNode);
    }

    private static void copyMissingLibraries(Path from, Path to) throws IOException {
        for (String library : Stream.concat(Stream.of(HELPER), API.stream()).toList()) {
            Path copy = to.resolve(library);
            if (Files.notExists(copy)) {
                Files.createDirectories(copy.getParent());
                AtomicFile.write(copy, Files.readAllBytes(from.resolve(library)));
            }
        }
    }

    private String className() {
        return file.getFileName().toString().replaceFirst("\\.java$", "");
    }

    /** Returns {@code job_queue_node.java} for {@code JobQueueWorkload.java}. */
    private String nodeName() {
        String name = className().replaceFirst("Workload$", "Node");
        return name.replaceAll("(?<=[a-z0-9])(?=[A-Z])", "_").toLowerCase(Locale.ROOT) + ".java";
    }

    private String filled(String template) {
        return Resource.text(TEMPLATES + template).replace("{class}", className()).replace("{node}", nodeName());
    }

    private void printNextSteps(Path node, boolean hadNode) {
        PrintStream out = context.out();
        String shown = context.shown(file).toString();
        out.println(shown + " was created. As an example, it checks that every node gets every item.");
        out.println(
                node
                        + (hadNode
                                ? " already exists, and is left as it is."
                                : " was created, too. That node has a bug."));

        List<String> test = List.of("maelstrom", "test", "-w", shown, "--bin", node.toString(), "--node-count", "3");
        out.println();
        out.println("Test it:           " + ShellWords.join(test));
        out.println("The rules:         maelstrom help workload");
    }
}
