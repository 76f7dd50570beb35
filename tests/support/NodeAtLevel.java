import module java.base;
import bench.base.io.FileTree;
import bench.course.Catalogue;
import bench.course.Catalogue.Challenge;
import bench.course.LevelHeader;
import bench.course.Solution;
import bench.engine.BuiltProgram;
import bench.engine.CostModel;
import bench.engine.Engine.Request;
import bench.engine.Engines;
import bench.node.jvm.NodeConsole;
import bench.program.java.Sources;
import bench.run.TestOptions;

/**
 * A node, and a level at which it is tested: the one that a line {@code // level: 3c} names, or each that it solves.
 *
 * @param challenge empty for a node that has only a {@code // test:} line
 */
record NodeAtLevel(Path file, Optional<Challenge> challenge) {

    private static final List<String> CORRECT_FOLDERS = List.of(".", "lib/records", "lib/examples", "tests/good");
    private static final String BUGGY = "\n// Buggy: ";
    private static final Pattern LEVEL = Pattern.compile("(?m)^(?://|#) level: ([1-9][a-e]?)\\b");
    private static final Pattern TEST = Pattern.compile("(?m)^(?://|#) test: ");

    /** The levels of the correct alternatives in lib/examples/README.md. */
    private static final Map<String, List<String>> ALTERNATIVES =
            Map.of(
                    "stored_logs.java",
                    List.of("5b"),
                    "raft.java",
                    List.of("7c"),
                    "plain_raft.java",
                    List.of("7c", "7d"));

    private static final Path CACHE = temporaryFolder();
    private static final Engines ENGINES =
            new Engines(Contexts.builder(CACHE, Shell.home().resolve("lib/bin/jbang")), Optional.empty(), () -> {});

    static {
        NodeConsole.install();
    }

    /** A new folder that is deleted when the tool ends. */
    private static Path temporaryFolder() {
        try {
            Path folder = Files.createTempDirectory("nodes");
            Runtime.getRuntime().addShutdownHook(new Thread(() -> FileTree.delete(folder)));
            return folder;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The correct nodes in these files and folders, or without any, all of this repository. */
    static List<NodeAtLevel> correctIn(List<String> places) throws IOException {
        Path home = Path.of("").toAbsolutePath().relativize(Shell.home());
        List<String> everywhere = CORRECT_FOLDERS.stream().map(folder -> home.resolve(folder).toString()).toList();
        List<NodeAtLevel> nodes = new ArrayList<>();
        for (String place : places.isEmpty() ? everywhere : places) {
            for (NodeAtLevel node : in(place)) {
                if (!Files.readString(node.file, StandardCharsets.ISO_8859_1).contains(BUGGY)) {
                    nodes.add(node);
                }
            }
        }
        return nodes;
    }

    /** The node in this file, or those in this folder. Ends the tool if there is none. */
    static List<NodeAtLevel> in(String place) throws IOException {
        List<NodeAtLevel> nodes = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of(place), 1)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                nodes.addAll(of(file.normalize()));
            }
        }
        if (nodes.isEmpty()) {
            System.err.println("No node in " + place + " names its level or its test, as in: // level: 3c");
            System.exit(2);
        }
        return nodes;
    }

    private static List<NodeAtLevel> of(Path file) throws IOException {
        String source = Files.readString(file, StandardCharsets.ISO_8859_1);
        Matcher line = LEVEL.matcher(source);
        List<Challenge> levels =
                line.find()
                        ? List.of(Catalogue.require(line.group(1)))
                        : Catalogue.levels().stream().filter(level -> solves(file, level)).toList();
        if (levels.isEmpty() && TEST.matcher(source).find()) {
            return List.of(new NodeAtLevel(file, Optional.empty()));
        }
        return levels.stream().map(level -> new NodeAtLevel(file, Optional.of(level))).toList();
    }

    private static boolean solves(Path file, Challenge level) {
        return file.endsWith(level.script())
                || file.endsWith(Solution.of(level.level()).script())
                || ALTERNATIVES.getOrDefault(file.getFileName().toString(), List.of()).contains(level.level());
    }

    String level() {
        return challenge.map(Challenge::level).orElse("own test");
    }

    /** The official test of the level with what the node's header adds, or the node's own test. */
    TestOptions test() {
        return challenge
                .map(level -> header(level).addTo(level.test()))
                .orElseGet(() -> Scripts.parse(Specimen.of(file).options(), 1))
                .withSeed(1);
    }

    List<String> args() {
        return challenge.map(level -> header(level).args()).orElse(List.of());
    }

    private LevelHeader header(Challenge level) {
        try {
            return level.headerOf(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    BuiltNode build() throws IOException {
        if (file.toString().endsWith(".java") && file.toAbsolutePath().startsWith(Shell.home().resolve("tests"))) {
            return BuiltNode.of(file, compile()); // JBang would take longer than most searches of a buggy node
        }
        Request request = ENGINES.request(BuiltProgram.of(file.toString(), args(), ENGINES.builder()), test());
        return new BuiltNode(ENGINES.sim().player(request), CostModel.of(request.host()));
    }

    /** Compiles a script on the helper in this JVM. Returns a new folder with its classes. */
    Path compile() throws IOException {
        Path classes = Files.createTempDirectory(CACHE, "classes");
        Scripts.compile(List.copyOf(Sources.mentionedBy(file.toAbsolutePath(), ENGINES.builder().context())), classes);
        return classes;
    }
}
