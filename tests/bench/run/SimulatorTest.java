import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.finding.Finding;
import bench.finding.NodeError;
import bench.finding.NodeError.Type;
import bench.history.Body;
import bench.history.Event;
import bench.history.Op;
import bench.history.format.Edn;
import bench.net.EventLoop;
import bench.net.EventLoop.Clock;
import bench.net.Exit;
import bench.net.Message;
import bench.net.nemesis.Fates.Dice;
import bench.node.NodeContext;
import bench.node.NodeContext.LocalFaults;
import bench.node.SimulatedNode;
import bench.node.jvm.JavaOptions;
import bench.node.jvm.Purity;
import bench.node.jvm.Script;
import bench.run.Simulator;
import bench.run.TestRun;
import bench.run.result.RunResult;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** What the simulator promises: runs that can be repeated, nodes that share nothing, time that is exact. */
class SimulatorTest {

    private static final List<String> ECHO =
            List.of("-w", "echo", "--node-count", "2", "--rate", "20", "--time-limit", "2");

    /** The first four lines of each script. */
    private static final String MESSAGES = """
            record Echo(Object echo) {}
            record EchoOk(Object echo) {}
            record Ping() {}
            record PingOk() {}
            """;

    @TempDir
    private Path folder;
    private final Map<String, List<String>> logs = new TreeMap<>();

    /** Simulates an echo test of a script; what its nodes log is in {@link #logs}. */
    private Scripts.Run runEcho(String body, String... moreOptions) throws IOException {
        return run(Scripts.compile("script", MESSAGES + body, folder), moreOptions);
    }

    private Scripts.Run run(Scripts scripts, String... moreOptions) {
        return scripts.run("script", Stream.concat(ECHO.stream(), Stream.of(moreOptions)).toList(), 1, (node, line) ->
                logs.computeIfAbsent(node, _ -> new ArrayList<>()).add(line));
    }

    /** What each node has logged first. */
    private Map<String, String> firstLines() {
        return logs.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, log -> log.getValue().getFirst()));
    }

    /** A script whose nodes do this with an echo request; it stands in line 7. */
    private static String onEcho(String handler) {
        return """
                void main() { Maelstrom.serve(node -> { node.on(Ping.class, _ -> new PingOk());
                    node.on(Echo.class, request -> {
                        %s
                    }); }); }
                """.formatted(handler);
    }

    private static String history(Scripts.Run run) {
        return run.outcome().history().ops().stream().map(Edn::write).collect(Collectors.joining("\n"));
    }

    // ---- repeatability ----

    @Test
    void aSeedGivesTheSameHistoryAgainAlsoWithOthersBesideIt() throws Exception {
        Specimen specimen = Specimen.in("good").stream().filter(good -> good.name().equals("gossip_everything"))
                .findFirst().orElseThrow();
        Scripts scripts = Scripts.compile(List.of(specimen.file()), folder);
        String alone = history(scripts.run(specimen.name(), specimen.options(), 1));
        Map<String, Future<String>> together = Background.begin(List.of(1L, 2L, 3L), seed ->
                history(scripts.run(specimen.name(), specimen.options(), seed)));
        assertEquals(alone, together.get("1").get());
        assertNotEquals(alone, together.get("2").get());
        assertNotEquals(together.get("2").get(), together.get("3").get());
        assertTrue(alone.contains(":f :start-partition"));
    }

    @Test
    void nodesDrawDifferentNumbersAndTheSameInTheNextRun() throws Exception {
        String script = "void main() { Maelstrom.serve(node -> node.log(\"\" + node.random().nextLong())); }";
        runEcho(script);
        Map<String, List<String>> first = new TreeMap<>(logs);
        assertNotEquals(first.get("n0"), first.get("n1"));
        logs.clear();
        runEcho(script);
        assertEquals(first, logs);
    }

    /** Behind each call stands what is said of it, up to the advice. The others work in a simulation. */
    private static final String CALLS = """
            Object now = System.currentTimeMillis();
            LongSupplier clock = System::nanoTime;
            now = Clock.systemUTC();
            now = LocalDate.now(ZoneId.of("Z"));
            now = Instant.now(Clock.fixed(Instant.EPOCH, ZoneId.of("Z")));
            now = Calendar.getInstance();
            now = new GregorianCalendar(2020, 1, 1);
            double dice = Math.random();
            dice = StrictMath.random();
            int number = new Random().nextInt();
            now = new Random() { };
            now = new Random(5) { };
            number = System.identityHashCode(now);
            ProcessHandle.current(); // ProcessHandle.current is the same for all nodes here
            List.of(1).stream().parallel(); // Stream.parallel is a thread of its own
            new ArrayList<>(List.of(1)).parallelStream(); // ArrayList.parallelStream is a thread of its own
            CompletableFuture.runAsync(clock::getAsLong); // CompletableFuture.runAsync is a thread of its own
            now = new Thread() { }; // Thread (new) is a thread of its own
            now = new ScheduledThreadPoolExecutor(1); // ScheduledThreadPoolExecutor (new) is a thread of its own
            Thread.sleep(1);
            this.wait(5); // Object.wait is a wait in real time
            Condition condition = new ReentrantLock().newCondition();
            condition.await(1, TimeUnit.SECONDS); // Condition.await is a wait in real time
            new LinkedBlockingQueue<>().poll(1, TimeUnit.SECONDS); // LinkedBlockingQueue.poll is a wait in real time
            new LinkedBlockingQueue<>().poll();
            now = TimeUnit.MILLISECONDS.convert(5, TimeUnit.SECONDS);
            Thread.currentThread().join(1); // Thread.join is a wait in real time
            LockSupport.parkNanos(5); // LockSupport.parkNanos is a wait in real time
            System.setProperty("a", "b"); // System.setProperty is shared by all nodes here
            System.getProperty("a");
            System.in.read(); // System.in is outside the simulated network
            now = new Socket(); // Socket (new) is outside the simulated network
            """;

    @Test
    void callsThatWouldMakeRunsDifferAreFound() throws Exception {
        Scripts.compile("script", "void main() throws Exception {\n" + CALLS + "}\n", folder);
        List<String> lines = CALLS.lines().toList();
        Set<String> expected = IntStream.range(0, lines.size()).filter(i -> lines.get(i).contains(" // "))
                .mapToObj(i -> "script.java:%d: %s".formatted(i + 2, lines.get(i).replaceFirst(".* // ", "")))
                .collect(Collectors.toCollection(TreeSet::new));
        assertEquals(expected, Purity.impureCalls(jar()).stream().map(call -> call.replaceFirst("; .*", ""))
                .collect(Collectors.toCollection(TreeSet::new)));
    }

    /** A library with a static field. */
    private Path library() throws IOException {
        Path sources = Files.createDirectories(folder.resolve("sources/counting"));
        Path library = Files.createDirectories(folder.resolve("library"));
        Scripts.compile(List.of(Files.writeString(sources.resolve("Counter.java"), """
                package counting; public class Counter { public static int count; }
                """)), library);
        return library;
    }

    @Tag("slow")
    @Test
    void theScriptsOfThisRepositoryAreFoundPure() throws Exception {
        List<Path> files = new ArrayList<>(Stream.of("good", "broken").flatMap(name -> Specimen.in(name).stream())
                .map(Specimen::file).toList());
        try (Stream<Path> challenges = Files.list(Shell.home())) {
            challenges.filter(file -> file.toString().endsWith(".java")).forEach(files::add);
        }
        Scripts.compile(files, folder);
        assertEquals(List.of(), Purity.impureCalls(jar()));
    }

    private Path jar() throws IOException {
        Path jar = folder.resolve("classes.jar");
        try (Stream<Path> files = Files.list(folder); var out = new JarOutputStream(Files.newOutputStream(jar))) {
            for (Path file : files.filter(path -> path.toString().endsWith(".class")).sorted().toList()) {
                out.putNextEntry(new JarEntry(file.getFileName().toString()));
                Files.copy(file, out);
            }
        }
        return jar;
    }

    // ---- nodes ----

    /** Each node counts its starts, in a static field of the script or of a library. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            static int starts;                                                              | ++starts
            static final Lists STARTS = new Lists(new ArrayList<>());                       | add(STARTS.list())
            static final Supplier<List<Object>> STARTS = keep(new ArrayList<>());           | add(STARTS.get())
                                                                                            | ++counting.Counter.count
            """)
    void nodesDoNotShareStaticFields(String field, String count) throws Exception {
        Path[] libraries = field == null ? new Path[] {library()} : new Path[0];
        run(Scripts.compile("script", """
                %s
                record Lists(List<Object> list) {}
                static Supplier<List<Object>> keep(List<Object> list) { return () -> list; }
                static int add(List<Object> list) { list.add(1); return list.size(); }
                void main() { Maelstrom.serve(node -> node.log("start " + %s)); }
                """.formatted(Objects.requireNonNullElse(field, ""), count), folder, libraries));
        assertEquals(Map.of("n0", "start 1", "n1", "start 1"), firstLines());
    }

    /** It is faster, and no node can tell. */
    @Test
    void nodesShareClassesWhoseStaticFieldsCannotChange() throws Exception {
        Scripts.compile("script", MESSAGES + """
                record Pair(Object one, long other) {
                    static final Pair NONE = new Pair(null, 0);
                    static final Comparator<Pair> ORDER = Comparator.comparingLong(Pair::other);
                    static final BinaryOperator<Pair> LARGER = BinaryOperator.maxBy(ORDER);
                    static final Function<Long, Pair> MAKE = other -> new Pair(NONE, other);
                }
                void main() {
                    Maelstrom.serve(node -> node.log(Pair.NONE + " " + Pair.ORDER.compare(Pair.NONE, Pair.NONE)));
                }
                """, folder);
        assertTrue(new Script(List.of(folder), "script", List.of()).sharesClasses());
    }

    /** Simulated nodes of a script that shares nothing load and warm up its classes again, which is slow. */
    @Test
    void nodesShareTheClassesOfTheChallenges() throws Exception {
        List<String> names = List.of("echo", "unique_ids", "broadcast", "counter", "kafka", "txn");
        Scripts.compile(names.stream().map(name -> Shell.home().resolve(name + ".java")).toList(), folder);
        names.forEach(name -> assertTrue(new Script(List.of(folder), name, List.of()).sharesClasses(), name));
    }

    @Test
    void whatANodePrintsIsInItsLog() throws Exception {
        runEcho("""
                void main() {
                    System.err.println("before");
                    Maelstrom.serve(node -> {
                        System.out.println("out " + node.id());
                        System.err.println("err");
                        node.after(0, () -> { throw new IllegalStateException("boom"); });
                    });
                }
                """);
        assertEquals(List.of("before", "out n0", "err"), logs.get("n0").subList(0, 3));
        assertEquals(List.of("before", "out n1", "err"), logs.get("n1").subList(0, 3));
        assertTrue(logs.get("n0").toString().contains("IllegalStateException: boom"), logs::toString);
    }

    /** In a process, the helper can redirect only what comes after it has been called. The script is line 5 and on. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            System.out.println("hello"); |                      | script.java:7, before Maelstrom.serve
            System.out.print("hello ");  |                      | hello {"src":"n1",
            System.out.println("{}");    |                      | src is missing
                                         | out.println("late"); | script.java:9, with a System.out
            """)
    void whatAScriptPrintsOnStdoutMakesItsNodeDeafAsInAProcess(String early, String late, String warning)
            throws Exception {
        Scripts.Run run = runEcho("""
                final PrintStream out = System.out;
                void main() {
                    %s
                    Maelstrom.serve(node -> node.on(Echo.class, request -> {
                        %s
                        return new EchoOk(request.echo());
                    }));
                }
                """.formatted(Objects.requireNonNullElse(early, ""), Objects.requireNonNullElse(late, "")));
        String text = Explainer.texts(run.outcome(), Finding.Kind.DEAF_NODE).getFirst();
        assertTrue(text.contains(warning), text);
    }

    /** The other node begins to serve during the sleep. In a search, the nodes of other runs do so at any time. */
    @Test
    void whichStdoutAScriptKeepsDoesNotDependOnOtherNodes() throws Exception {
        PrintStream before = System.out;
        Scripts.Run run = runEcho("""
                void main() throws Exception {
                    Thread.sleep(new Random().nextInt(1_000, 3_000));
                    PrintStream kept = System.out;
                    Maelstrom.serve(node -> node.on(Echo.class, request -> {
                        kept.println("late");
                        return new EchoOk(request.echo());
                    }));
                }
                """);
        assertEquals(2, Explainer.texts(run.outcome(), Finding.Kind.DEAF_NODE).size(), run.complaints()::toString);
        assertEquals(before, System.out);
    }

    /** Java looks for drivers, services and resources by it, and databases need a driver for each node. */
    @Test
    void librariesFindTheirPartsByTheContextClassLoader() throws Exception {
        Path library = Files.createDirectories(folder.resolve("library"));
        Path driver = Files.createDirectories(folder.resolve("sources/db")).resolve("Driver.java");
        Scripts.compile(List.of(Files.writeString(driver, """
                package db;
                import java.sql.*;
                import java.util.Properties;
                import java.util.logging.Logger;
                public class Driver implements java.sql.Driver {
                    static {
                        try {
                            DriverManager.registerDriver(new Driver());
                        } catch (SQLException e) {
                            throw new ExceptionInInitializerError(e);
                        }
                    }
                    public boolean acceptsURL(String url) { return url.startsWith("jdbc:mock:"); }
                    public Connection connect(String url, Properties info) { return null; }
                    public DriverPropertyInfo[] getPropertyInfo(String url, Properties info) { return null; }
                    public int getMajorVersion() { return 1; }
                    public int getMinorVersion() { return 0; }
                    public boolean jdbcCompliant() { return false; }
                    public Logger getParentLogger() { return null; }
                }
                """)), library);
        Files.createDirectories(library.resolve("META-INF/services"));
        Files.writeString(library.resolve("META-INF/services/java.sql.Driver"), "db.Driver");
        run(Scripts.compile("script", """
                void main() {
                    Maelstrom.serve(node -> node.log(java.sql.DriverManager.drivers()
                            .filter(driver -> driver.toString().startsWith("db.")).count() + " "
                            + ServiceLoader.load(java.sql.Driver.class).stream().count()));
                }
                """, folder, library));
        assertEquals(Map.of("n0", "1 1", "n1", "1 1"), firstLines());
    }

    @Test
    void assertionsCountAndPropertiesOfTheScriptAreSet() throws Exception {
        Scripts.compile("script", """
                void main() {
                    Maelstrom.serve(node -> {
                        node.log(System.getProperty("colour") + " " + System.getProperty("flag"));
                        assert false : "checked";
                    });
                }
                """, folder);
        JavaOptions options = new JavaOptions(List.of("-Dcolour=red=blue", "-Xmx1g", "-Dflag", "-Duser.language=pl"));
        assertEquals(List.of("-Xmx1g", "-Duser.language=pl"), options.ignored());
        RunResult outcome = Simulator.run(Scripts.parse(ECHO, 1),
                new Script(List.of(folder), "script", List.of(), options), _ -> folder, (_, event) -> {
                    if (event instanceof Event.Log(String node, String line, _, _)) {
                        logs.computeIfAbsent(node, _ -> new ArrayList<>()).add(line);
                    }
                }, TestRun.Observer.NOBODY, Scripts.PATIENCE);
        assertEquals("red=blue ", firstLines().get(outcome.failure().orElseThrow().node()));
        assertTrue(outcome.failure().orElseThrow().reason().contains("AssertionError: checked"),
                outcome.failure().orElseThrow().reason());
        assertNull(System.getProperty("colour"), "a later script would see it");
    }

    @Test
    void aScriptThatThrowsIsShownWithItsOwnLines() throws Exception {
        Scripts.Run run = runEcho("""
                void main() {
                    fail();
                }
                void fail() {
                    throw new IllegalStateException("boom");
                }
                """);
        Exit exit = run.outcome().failure().orElseThrow().exit().orElseThrow();
        assertEquals(1, exit.status());
        assertEquals(Optional.of("java.lang.IllegalStateException: boom at script.java:9"), exit.cause());
        assertEquals(List.of("Exception in thread \"main\" java.lang.IllegalStateException: boom",
                "\tat script.fail(script.java:9)", "\tat script.main(script.java:6)"), logs.get("n0"));
    }

    @Test
    void aNodeThatClosesItsOutputClosesNobodyElses() throws Exception {
        runEcho("""
                void main() {
                    System.out.close();
                    System.err.close();
                    Maelstrom.serve(node -> System.out.println("still here"));
                }
                """);
        assertEquals(Map.of("n0", "still here", "n1", "still here"), firstLines());
        assertFalse(System.out.checkError());
    }

    @Test
    void aLineThatDoesNotEndIsLoggedInPieces() throws Exception {
        runEcho("void main() { Maelstrom.serve(node -> System.err.print(\"x\".repeat(200_000))); }");
        assertEquals(List.of(1 << 16, 1 << 16, 1 << 16), logs.get("n0").stream().map(String::length).limit(3).toList());
    }

    @Test
    void aTimerThatIsAlwaysDueStopsNeitherTimeNorMessages() throws Exception {
        Scripts.Run run = runEcho("""
                long timers;
                void main() {
                    Maelstrom.serve(node -> {
                        node.on(Echo.class, request -> new EchoOk(request.echo()));
                        node.every(0, () -> timers++);
                    });
                }
                """, "--time-limit", "1", "--node-count", "1");
        assertEquals(List.of(), run.complaints());
        assertTrue(run.outcome().history().clientOps().filter(Op::isOk).count() > 5);
    }

    // ---- nodes that get stuck ----

    /** A watchdog that waits only a fraction of a second names the line, and the message that the node handles. */
    @Tag("slow")
    @Tag("real")
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            throw new OutOfMemoryError("no heap left");               | EXITED       | .*no heap left at script.java:7
            new Semaphore(0).acquireUninterruptibly();                | ENDLESS_WAIT | .*script.java:7, .*n[01].*
            node.sleep(1); new Semaphore(0).acquireUninterruptibly(); | ENDLESS_WAIT | .*script.java:7
            while (BigInteger.TEN.pow(50_000).signum() > 0) { }       | LONG_TURN    | .*script.java:7, .*n[01].*
            while (BigInteger.TEN.pow(999) != null) Thread.yield();   | LONG_TURN    | .*script.java:7, .*n[01].*
            """)
    void aNodeThatGetsStuckIsNamedWithItsLine(String handler, Type type, String place) throws Exception {
        String answer = onEcho("if (++echoes > 3) { " + handler + " } return new EchoOk(request.echo());");
        RunResult outcome = Scripts.compile("script", MESSAGES + answer + "int echoes;", folder)
                .runImpatiently("script", ECHO, Duration.ofMillis(300)).outcome();
        NodeError mistake = outcome.failure().orElseThrow().mistake();
        assertEquals(type, mistake.type());
        assertTrue(mistake.values().stream().anyMatch(value -> value.toString().matches(place)), mistake::toString);
        assertTrue(outcome.history().clientOps().filter(Op::isOk).count() >= 3, "the history so far is there");
    }

    /** The script reads a named pipe, which uses no processor time, while another thread of the JVM computes. */
    @Tag("slow")
    @Tag("real")
    @Test
    void aScriptIsNotChargedForTheWorkOfOtherThreads() throws Exception {
        Duration patience = Duration.ofMillis(300);
        Path pipe = folder.resolve("pipe");
        assertEquals(0, new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor());
        Scripts scripts = Scripts.compile("script", MESSAGES + onEcho("""
                if (++echoes == 3) {
                    try (InputStream in = new FileInputStream("%s")) { in.read(); } catch (IOException e) { }
                }
                return new EchoOk(request.echo());""".formatted(pipe)) + "int echoes;", folder);
        FutureTask<Void> neighbour = new FutureTask<>(() -> {
            try (OutputStream _ = Files.newOutputStream(pipe)) { // opens when the script does; closing wakes it
                while (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() < 4 * patience.toNanos()) {
                    Thread.onSpinWait();
                }
            }
            return null;
        });
        Thread.ofPlatform().daemon().start(neighbour);
        assertEquals(List.of(), scripts.runImpatiently("script", List.of("-w", "echo", "--node-count", "1",
                "--time-limit", "3"), patience).complaints());
        neighbour.get();
    }

    /** Only a process of its own can be ended. */
    @Tag("slow")
    @Tag("real")
    @Test
    void aScriptThatEndsTheBenchByReflectionHasNotPassed() throws Exception {
        Path file = Files.writeString(folder.resolve("script.java"), """
                //DEPS tools.jackson.core:jackson-databind:3.3.1
                //SOURCES %s
                void main() throws Exception { Maelstrom.serve(node -> exit()); }
                void exit() {
                    try {
                        System.class.getMethod("exit", int.class).invoke(null, 0);
                    } catch (ReflectiveOperationException e) {
                        throw new IllegalStateException(e);
                    }
                }
                """.formatted(Shell.home().resolve("lib/Maelstrom.java")));
        Shell.Result result = MaelstromCommand.alone(Shell.in(folder), "test", "-w", "echo", "--engine", "sim",
                "--time-limit", "1",
                "--bin", file.toString());
        assertEquals(255, result.status(), result.out() + result.err());
        assertTrue(result.out().contains("whole bench") && result.out().contains("--engine live"), result.out());
    }

    // ---- time ----

    /** How long the clients of a test wait for an answer, in ms. */
    @ParameterizedTest
    @CsvSource({"'', 0.6", "'node.rpc(node.peers().getFirst(), new Ping(), PingOk.class);', 201.2",
        "'node.sleep(1_250);', 1250.6"})
    void aHopTakesAFractionOfAMillisecondAndLatencyIsBetweenNodes(String wait, double millis) throws Exception {
        Scripts.Run run = runEcho(onEcho(wait + " return new EchoOk(request.echo());"), "--latency", "100", "--rate",
                "1", "--concurrency", "1", "--time-limit", "10");
        assertEquals(List.of(millis), run.outcome().history().clientOps().filter(Op::isOk)
                .map(op -> (op.time() - run.outcome().history().invocationOf(op).time()) / 1e6).distinct().toList());
    }

    private static Message message(String body) {
        ObjectNode json = (ObjectNode) JsonMapper.shared().readTree(body);
        return new Message(1, "c0", "n0", Body.of(json), "c0");
    }

    @Test
    void afterAPauseANodeSeesALaterClockAndTakesLinesAndDueTimersInTurn() throws Exception {
        Scripts.compile("pausing", MESSAGES + """
                void main() {
                    Maelstrom.serve(node -> {
                        node.after(3_500, () -> node.log("timer at " + node.now()));
                        node.on(Echo.class, echo -> {
                            node.log(echo.echo() + " at " + node.now());
                            return new EchoOk(echo.echo());
                        });
                    });
                }
                """, folder);
        EventLoop loop = new EventLoop(new Clock.Virtual());
        List<String> said = new ArrayList<>();
        Script script = new Script(List.of(folder), "pausing", List.of());
        SimulatedNode node = script.create(
                new NodeContext(loop, "n0", _ -> { }, said::add, Dice.of(1, "n0"), () -> folder,
                new LocalFaults(false, false, () -> 0, Optional.empty()), Duration.ofSeconds(10), Optional.empty()));
        node.start();
        node.receive(message("""
                {"type": "init", "msg_id": 1, "node_id": "n0", "node_ids": ["n0"]}"""));
        String echo = """
                {"type": "echo", "msg_id": 2, "echo": "%s"}""";
        loop.at(2_500_000_000L, node::pause);
        loop.at(3_000_000_000L, () -> node.receive(message(echo.formatted("first"))));
        loop.at(4_000_000_000L, () -> node.receive(message(echo.formatted("second"))));
        loop.at(5_000_000_000L, node::resume);
        loop.at(6_000_000_000L, () -> node.receive(message(echo.formatted("third"))));
        loop.sleepUntil(7_000_000_000L);
        assertEquals(List.of("first at 5000", "timer at 5000", "second at 5000", "third at 6000"), said);
    }
}
