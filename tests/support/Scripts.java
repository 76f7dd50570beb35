import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.Context;
import bench.check.Status;
import bench.check.Verdict;
import bench.engine.sim.Player;
import bench.finding.Finding;
import bench.history.Event;
import bench.history.History;
import bench.history.Journal;
import bench.node.LaunchSpec;
import bench.node.NodeDisks;
import bench.node.jvm.NodeConsole;
import bench.node.jvm.Script;
import bench.run.Simulator;
import bench.run.TestOptions;
import bench.run.TestRun;
import bench.run.TestRun.Observer;
import bench.run.Testbed;
import bench.run.result.Judge;
import bench.run.budget.EarlyStops;
import bench.run.result.RunResult;
import bench.scenario.CommandReader;
import bench.scenario.Scenario;
import bench.scenario.ScenarioFile;
import com.fasterxml.jackson.annotation.JsonFormat;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.JsonNode;

/** Scripts that are compiled once, all together, and then simulated any number of times. */
final class Scripts {

    /** The property that names a folder of classes which replace compiled ones: see tests/tools/Mutants.java. */
    static final String MUTANT = "mutant";

    static final Duration PATIENCE = Context.NodeLimits.DEFAULT.patience();

    /** The compiler reads the index of every jar that it is given, and no script needs those of the test tools. */
    private static final String SCRIPT_LIBRARIES = Stream.of(Maelstrom.class, Scripts.class, JsonNode.class,
                    JsonParser.class, JsonFormat.class)
            .map(type -> Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString())))
            .map(Path::toString).distinct().collect(Collectors.joining(File.pathSeparator));
    private static final Pattern INCLUDED_CLASS = Pattern.compile("(?<=new )(?:Replica|Rhythm)\\b");
    /** Parsing a command line takes longer than a short run. */
    private static final Map<List<String>, TestOptions> PARSED = new ConcurrentHashMap<>();
    private static final Semaphore STARTS = new Semaphore(1);

    private final List<Path> classpath;

    private final Map<String, Script> scripts = new ConcurrentHashMap<>();

    static {
        NodeConsole.install();
    }

    /** The result of one simulated test. */
    record Run(RunResult outcome, Map<String, Verdict> verdicts) {

        Status ending() {
            return Judge.overall(verdicts);
        }

        /** Why the run is not valid, in words. */
        List<String> complaints() {
            List<String> complaints = new ArrayList<>();
            verdicts.forEach((name, verdict) ->
                    verdict.complaints().forEach(text -> complaints.add(name + ": " + text)));
            complaints.addAll(Explainer.texts(outcome, Finding.Kind.DEAF_NODE));
            if (outcome.failure().isPresent()) {
                complaints.add(outcome.failure().orElseThrow().toString());
            }
            return complaints;
        }
    }

    private Scripts(List<Path> classpath) {
        this.classpath = classpath;
    }

    /** Compiles files with different names into a folder of their own; they may use libraries. */
    static Scripts compile(List<Path> files, Path classes, Path... libraries) throws IOException {
        List<Path> classpath = Stream.concat(Stream.of(classes), Stream.of(libraries)).toList();
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        StringWriter messages = new StringWriter();
        String sourcepath = Stream.concat(Stream.of(Shell.home().resolve("lib")), files.stream().map(Path::getParent))
                .distinct().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        // -g and -parameters as with JBang, so that the helper is the bench's byte for byte, and all share it
        List<String> options = List.of("-g", "-parameters", "-d", classes.toString(), "-implicit:class", "-proc:none",
                "-sourcepath", sourcepath, "-cp",
                joined(classpath) + File.pathSeparator + SCRIPT_LIBRARIES);
        try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, null)) {
            var sources = manager.getJavaFileObjectsFromPaths(withIncludedFiles(files));
            assertTrue(compiler.getTask(messages, manager, null, options, null, sources).call(), messages::toString);
        }
        String mutant = System.getProperty(MUTANT);
        return new Scripts(mutant == null ? classpath
                : Stream.concat(Stream.of(Path.of(mutant)), classpath.stream()).toList());
    }

    /** Adds the files of lib/ that the scripts use. The tests have those classes too, but a node cannot see them. */
    private static Set<Path> withIncludedFiles(List<Path> files) throws IOException {
        Set<Path> all = new LinkedHashSet<>(files);
        for (Path file : files) {
            INCLUDED_CLASS.matcher(Files.readString(file, StandardCharsets.ISO_8859_1)).results()
                    .forEach(name -> all.add(Shell.home().resolve("lib/" + name.group() + ".java")));
        }
        return all;
    }

    /** Scripts that were compiled into this folder. */
    static Scripts in(Path classes) {
        return new Scripts(List.of(classes));
    }

    private static String joined(List<Path> paths) {
        return paths.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    /** Compiles one script, given as its text without the header lines. */
    static Scripts compile(String name, String text, Path folder, Path... libraries) throws IOException {
        return compile(List.of(Files.writeString(folder.resolve(name + ".java"), text)), folder, libraries);
    }

    /** A player of a script, as the commands use it. */
    Player player(String name) {
        return new Player(new Script(classpath, name, List.of()), PATIENCE);
    }

    /** Simulates a test with the seed 1, which must be valid. */
    void assertValid(String name, List<String> options) {
        Run run = run(name, options, 1);
        assertEquals(Status.VALID, run.ending(), () -> run.complaints().toString());
    }

    /** Simulates a test of a script, with Maelstrom's options. */
    Run run(String name, List<String> options, long seed) {
        return run(name, options, List.of(), seed);
    }

    /** The same; each node gets arguments. */
    Run run(String name, List<String> options, List<String> args, long seed) {
        return run(name, options, args, seed, Journal.NOBODY);
    }

    /** The same; the log takes what nodes log, node by node. */
    Run run(String name, List<String> options, long seed, BiConsumer<String, String> log) {
        return run(name, options, List.of(), seed, logging(log));
    }

    private static Journal logging(BiConsumer<String, String> log) {
        return (_, event) -> {
            if (event instanceof Event.Log(String node, String line, _, _)) {
                log.accept(node, line);
            }
        };
    }

    /** The same; the journal records everything that happens. */
    Run run(String name, List<String> options, List<String> args, long seed, Journal journal) {
        return run(name, parse(options, seed), args, journal);
    }

    /** The same, but a node that is busy for this long counts as stuck. */
    Run runImpatiently(String name, List<String> options, Duration patience) {
        return run(name, parse(options, 1), List.of(), Journal.NOBODY, patience);
    }

    /** A script, to be run in a host of the test's own. */
    Script script(String name, String... args) {
        return new Script(classpath, name, List.of(args));
    }

    /** The same with parsed options. */
    Run run(String name, TestOptions options, Journal journal) {
        return run(name, options, List.of(), journal);
    }

    Run run(String name, TestOptions options, List<String> args, Journal journal) {
        return run(name, options, args, journal, PATIENCE);
    }

    private Run run(String name, TestOptions options, List<String> args, Journal journal, Duration patience) {
        Script script = scripts.computeIfAbsent(name + args, _ -> new Script(classpath, name, args));
        try (NodeDisks disks = NodeDisks.temporary()) {
            RunResult outcome = Simulator.run(options, script, disks::of, journal, Observer.NOBODY, patience);
            return new Run(outcome, outcome.checkers().get());
        }
    }

    /** Plays a scenario of one node, whose disk is this folder. */
    History playOnDisk(String name, Path disk, String scenario) {
        Script script = scripts.computeIfAbsent(name + List.of(), _ -> new Script(classpath, name, List.of()));
        return Simulator.run(parse(scenario(scenario)), script, _ -> disk, Journal.NOBODY, Observer.NOBODY, PATIENCE)
                .history();
    }

    /** Runs a script as processes in real time. */
    Run runLive(String name, List<String> options) {
        return runLive(command(name), options);
    }

    /** Starts a script as a process. */
    List<String> command(String name) {
        return Shell.java(classpath, name);
    }

    /** The same for any program. */
    static Run runLive(List<String> command, List<String> options) {
        TestOptions parsed = parse(options, 1);
        LaunchSpec launch = new LaunchSpec(command, Path.of(System.getProperty("java.io.tmpdir")), System.getenv());
        try (NodeDisks disks = NodeDisks.temporary()) {
            RunResult outcome = startingAlone(observer ->
                    new TestRun(Testbed.live(parsed, launch, disks::of, EarlyStops.NONE, Journal.NOBODY, false),
                            observer).run());
            return new Run(outcome, outcome.checkers().get());
        }
    }

    /** Only one test starts its nodes at a time, because on a busy machine more of them would exceed their 10 s. */
    private static RunResult startingAlone(Function<Observer, RunResult> test) {
        AtomicBoolean starting = new AtomicBoolean(true);
        Runnable started = () -> {
            if (starting.getAndSet(false)) {
                STARTS.release();
            }
        };
        STARTS.acquireUninterruptibly();
        try {
            return test.apply(new Observer() {
                @Override
                public void progress(String phase) {
                    if (!phase.equals("starting")) {
                        started.run();
                    }
                }
            });
        } finally {
            started.run();
        }
    }

    static Scenario scenario(String text) {
        ScenarioFile file = ScenarioFile.parse("x", text);
        return new Scenario(file.title(), file.command(), file.uncheckedPlan(), file.expected());
    }

    /** The test of a scenario, with its plan. */
    static TestOptions parse(Scenario scenario) {
        return parse(scenario.command().subList(1, scenario.command().size()), 1).withPlan(scenario.plan());
    }

    /** Maelstrom's options, with this seed unless they name their own. */
    static TestOptions parse(List<String> options, long seed) {
        TestOptions parsed = PARSED.computeIfAbsent(List.copyOf(options), CommandReader::parse);
        return options.contains("--seed") ? parsed : parsed.withSeed(seed);
    }
}
