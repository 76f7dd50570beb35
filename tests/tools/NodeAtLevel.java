import module java.base;
import bench.base.io.FileTree;
import bench.base.shell.Arguments;
import bench.course.Catalogue;
import bench.course.Catalogue.Challenge;
import bench.engine.CostModel;
import bench.engine.Engine.Request;
import bench.engine.Engines;
import bench.engine.sim.Player;
import bench.node.jvm.NodeConsole;
import bench.run.TestOptions;
import bench.search.pool.SimulationPool;

/**
 * A node, and a level that it plays: the one that a line {@code // level: 3c} names, or each level of the script that
 * has the same name.
 */
record NodeAtLevel(Path file, Challenge challenge) {

    private static final Pattern LEVEL = Pattern.compile("(?://|#) level: ([1-9][a-e]?)\\b");
    private static final Engines ENGINES = engines();
    /** Each node is built once. */
    private static final Map<NodeAtLevel, Request> REQUESTS = new HashMap<>();

    private static Engines engines() {
        NodeConsole.install();
        try {
            Path cache = Files.createTempDirectory("nodes");
            Runtime.getRuntime().addShutdownHook(new Thread(() -> FileTree.delete(cache)));
            return new Engines(Contexts.builder(cache, Shell.home().resolve("lib/bin/jbang")), Optional.empty(),
                    () -> { });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The nodes that these files are, and those in these folders. */
    static List<NodeAtLevel> in(List<String> places) throws IOException {
        List<NodeAtLevel> nodes = new ArrayList<>();
        for (String place : places) {
            try (Stream<Path> files = Files.walk(Path.of(place), 1)) {
                for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                    levelsOf(file).forEach(level -> nodes.add(new NodeAtLevel(file, level)));
                }
            }
        }
        if (nodes.isEmpty()) {
            System.err.println("No node in " + String.join(", ", places) + " names its level, as in: // level: 3c");
            System.exit(2);
        }
        return nodes;
    }

    private static Stream<Challenge> levelsOf(Path file) throws IOException {
        Matcher line = LEVEL.matcher(Files.readString(file, StandardCharsets.ISO_8859_1));
        return line.find() ? Catalogue.named(line.group(1)).stream()
                : Catalogue.challenges().stream().filter(each -> file.endsWith(each.script()));
    }

    /** The official test of the level. */
    TestOptions test() {
        return Scripts.parse(new Arguments(challenge.options()).with(challenge.requireOption()).options(), 1);
    }

    CostModel costs() {
        return CostModel.of(ENGINES.sim(), request());
    }

    /** Builds the node, if that has not happened yet. */
    Player player() {
        return ENGINES.sim().player(request());
    }

    /** A pool for all cores. The node is built before it begins. */
    SimulationPool pool() {
        int cores = Runtime.getRuntime().availableProcessors();
        Queue<Player> players = Stream.generate(this::player).limit(cores)
                .collect(Collectors.toCollection(ConcurrentLinkedQueue::new));
        return new SimulationPool(cores, players::remove);
    }

    private Request request() {
        return REQUESTS.computeIfAbsent(this, NodeAtLevel::build);
    }

    private Request build() {
        try {
            Arguments words = challenge.optionsFor(Shell.home(), file);
            return Request.of(file.toString(), ENGINES.builder(), words.args(), test());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
