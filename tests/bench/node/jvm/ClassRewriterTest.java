import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.history.Event;
import bench.node.NodeFailure;
import bench.node.jvm.Purity;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The JDK's clocks, random numbers, sleeps, locks and loops in a script that runs in the bench's JVM. */
class ClassRewriterTest {

    private static final List<String> ECHO =
            List.of("-w", "echo", "--node-count", "2", "--rate", "20", "--time-limit", "1", "--concurrency", "4");

    @TempDir private Path folder;

    /** The handler is on line 3. */
    private Scripts compile(String members, String handler, Path... libraries) throws IOException {
        return Scripts.compile(
                "script",
                """
                void main() { Maelstrom.serve(node -> { node.hear(Ack.class, (_, _) -> acks++);
                    node.on(Echo.class, request -> { String peer = node.peers().getFirst();
                        %s
                        return new EchoOk(request.echo()); });
                    node.hear(Ping.class, (_, from) -> node.send(from, new Ack())); }); }
                record Echo(Object echo) {} record EchoOk(Object echo) {} record Ping() {} record Ack() {}
                int acks;
                static Object get(Supplier<?> supplier) { return supplier.get(); }
                %s
                """
                        .formatted(handler, members),
                folder,
                libraries);
    }

    private static String logging(List<String> expressions) {
        return expressions.stream().map("node.log(\"\" + (%s));"::formatted).collect(Collectors.joining());
    }

    private static List<String> log(Scripts scripts, long seed, String node) {
        Map<String, List<String>> logs = new HashMap<>();
        scripts.run("script", ECHO, seed, (id, line) -> logs.computeIfAbsent(id, _ -> new ArrayList<>()).add(line));
        return logs.getOrDefault(node, List.of());
    }

    @Test
    void randomNumbersDependOnlyOnTheSeedAndTheNode() throws IOException {
        List<String> draws =
                List.of(
                        "ID",
                        "Math.random()",
                        "get(UUID::randomUUID)",
                        "new Random() { }.nextLong()",
                        "((Random) get(Random::new)).nextLong()",
                        "new SplittableRandom().nextLong()",
                        "new SecureRandom() { }.nextLong()",
                        "((Random) get(SecureRandom::new)).nextLong()",
                        "new SecureRandom(new byte[acks > 0 ? 1 : 2]).nextLong()",
                        "RandomGenerator.getDefault().nextLong()",
                        "SecureRandom.getInstance(\"SHA1PRNG\").nextLong()",
                        "get(ThreadLocalRandom.current()::nextLong)",
                        "RandomGeneratorFactory.of(\"Random\").create().nextLong()",
                        "new Object() { }",
                        "other.Tool.draw()");
        Path library = Files.createDirectory(folder.resolve("library"));
        Scripts.compile(
                List.of(
                        Files.writeString(
                                folder.resolve("Tool.java"),
                                "package other; public interface Tool { static double draw() { return Math.random(); "
                                        + "} }")),
                library);
        Scripts scripts = compile("static final long ID = new Random().nextLong();", logging(draws), library);
        assertEquals(List.of(), Purity.impureCalls(folder));
        List<String> first = log(scripts, 1, "n0");
        assertEquals(first, log(scripts, 1, "n0"));
        for (List<String> other : List.of(log(scripts, 1, "n1"), log(scripts, 2, "n0"))) {
            IntStream.range(0, draws.size()).forEach(i -> assertNotEquals(first.get(i), other.get(i), draws.get(i)));
        }
    }

    @Test
    void allWallClocksShowVirtualTimeAndASleepAdvancesThem() throws IOException {
        List<String> clocks =
                List.of(
                        "get(System::currentTimeMillis)",
                        "((Instant) get(Instant::now)).toEpochMilli()",
                        "ZonedDateTime.now(ZoneOffset.UTC).toInstant().toEpochMilli()",
                        "new Date().getTime()",
                        "new GregorianCalendar().getTimeInMillis()",
                        "Calendar.getInstance().getTimeInMillis()",
                        "Clock.systemUTC().millis()");
        Scripts scripts =
                compile(
                        """
                        static final long START = start(System.currentTimeMillis());
                        static long start(long now) { try { Thread.sleep(5); } catch (Exception e) { } return now; }\
                        """,
                        logging(List.of("START", "2_000_000_000_000L + node.now() + 30"))
                                + "Thread.sleep(10); TimeUnit.MILLISECONDS.sleep(20);"
                                + logging(clocks));
        AtomicLong startMillis = new AtomicLong();
        scripts.run(
                "script",
                Scripts.parse(ECHO, 1),
                (nanos, event) -> {
                    if (event instanceof Event.NodeChange(String node, Event.State state, _)
                            && node.equals("n0")
                            && state == Event.State.STARTED) {
                        startMillis.set(nanos / 1_000_000);
                    }
                });
        List<String> log = log(scripts, 1, "n0");
        assertEquals(2_000_000_000_000L + startMillis.get(), Long.parseLong(log.getFirst()));
        assertEquals(Collections.nCopies(clocks.size(), log.get(1)), log.subList(2, 2 + clocks.size()));
    }

    @Test
    void theSeedDecidesTheOrderOfImmutableCollections() throws IOException {
        List<String> sets =
                List.of(
                        "Set.of(1, 2)",
                        "Set.copyOf(List.of(1, 2, 1))",
                        "Map.of(1, 3, 2, 4).keySet()",
                        "Map.copyOf(new TreeMap<>(Map.of(1, 3, 2, 4))).keySet()",
                        "Stream.of(1, 2).collect(Collectors.toUnmodifiableSet())",
                        "Stream.of(1, 2).collect(Collectors.toUnmodifiableMap(key -> key, _ -> 0)).keySet()");
        Scripts scripts = compile("", logging(sets));
        assertEquals(log(scripts, 1, "n0"), log(scripts, 1, "n0"));
        assertEquals(
                Set.of(Set.of("[1, 2]"), Set.of("[2, 1]")),
                IntStream.rangeClosed(1, 8)
                        .mapToObj(seed -> Set.copyOf(log(scripts, seed, "n0")))
                        .collect(Collectors.toSet()));
    }

    @Tag("real")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "while (acks == 0) { try { while (acks == 0) { } } catch (Throwable e) { } }",
                "class Table { static long size; static { do { size++; } while (size > 0); } } Table.size++;"
            })
    void anEndlessLoopIsStoppedOnItsLine(String loop) throws IOException {
        NodeFailure failure =
                compile("", loop)
                        .runImpatiently("script", ECHO, Duration.ofSeconds(1))
                        .outcome()
                        .failure()
                        .orElseThrow();
        assertEquals(NodeFailure.Kind.LOOP, failure.kind());
        assertTrue(failure.reason().contains("at script.java:3"), failure.reason());
    }

    @Tag("slow")
    @Test
    void heavyWorkThatEndsPasses() throws IOException {
        compile("", "if (acks++ == 0) { double sum = 0; for (long i = 0; i < 200_000_000; i++) { sum += i; } }")
                .assertValid("script", ECHO);
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    while (acks == 0) { node.send(peer, new Ping()); Thread.sleep(100); } | true
                    node.send(peer, new Ping()); while (acks == 0) { Thread.sleep(100); } | true
                    node.send(peer, new Ping()); Thread.sleep(20);                        | false
                    """)
    void aSleepIsAMistakeOnlyIfItBlocksAnAwaitedReply(String handler, boolean isMistake) throws IOException {
        List<String> log = log(compile("", "if (peer.equals(\"n1\")) { " + handler + " }"), 1, "n0");
        assertLinesMatch(
                isMistake ? List.of("\\[misuse] script.java:3: Thread.sleep .*node.sleep.*") : List.of(),
                log.stream().filter(line -> !(isMistake && line.startsWith("[blocked] "))).toList());
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    synchronized (this) { node.rpc(peer, new Ping(), Ack.class); } | synchronized
                    lockedLoop(() -> node.rpc(peer, new Ping(), Ack.class));       | synchronized
                    lock.lock(); node.rpc(peer, new Ping(), Ack.class);            | the Lock
                    """)
    void aLockAroundAnRpcIsNamed(String handler, String lock) throws IOException {
        NodeFailure failure =
                compile(
                                """
                                Lock lock = new ReentrantLock();
                                synchronized void lockedLoop(Runnable call) { while (true) { call.run(); } }\
                                """,
                                handler)
                        .run("script", ECHO, 1)
                        .outcome()
                        .failure()
                        .orElseThrow();
        assertTrue(failure.reason().matches("is deadlocked at script.java:(3|10): .*"), failure.reason());
        assertTrue(failure.reason().contains("waits in node.rpc at script.java:3. Remove " + lock), failure.reason());
        assertFalse(failure.mayPassInRealTime());
    }

    @Test
    void aClassThatIsNamedLikeTheHelperIsRewrittenAndNotShared() throws IOException {
        Scripts.compile(
                List.of(
                        Files.writeString(
                                folder.resolve("MaelstromIds.java"),
                                """
                                public class MaelstromIds {
                                    static long count;
                                    public static String next() { return count++ + " " + java.time.Year.now(); }
                                }\
                                """)),
                folder);
        Scripts scripts = compile("", logging(List.of("MaelstromIds.next()")), folder);
        assertEquals("0 2033", log(scripts, 1, "n0").getFirst());
        assertEquals("0 2033", log(scripts, 1, "n1").getFirst());
    }

    @Test
    void eachNodeHasItsOwnSystemProperties() throws IOException {
        Scripts scripts =
                compile(
                        "",
                        logging(
                                List.of(
                                        "System.setProperty(\"size\", \"0x10\")",
                                        "Integer.getInteger(\"size\")",
                                        "Long.getLong(\"size\", 1)",
                                        "Long.getLong(\"os.name\", 1)")));
        for (String node : List.of("n0", "n1")) {
            assertEquals(List.of("null", "16", "16", "1"), log(scripts, 1, node).subList(0, 4));
        }
        assertFalse(System.getProperties().containsKey("size"));
    }

    @Test
    void eachNodeHasItsOwnLoggers() throws IOException {
        Scripts scripts =
                compile(
                        "",
                        "var root = java.util.logging.Logger.getLogger(\"\");"
                                + "root.addHandler(new java.util.logging.ConsoleHandler());"
                                + logging(List.of("root.getHandlers().length", "root.getLevel()"))
                                + "root.setLevel(java.util.logging.Level.OFF);");
        for (String node : List.of("n0", "n1")) {
            assertEquals(List.of("2", "INFO"), log(scripts, 1, node).subList(0, 2));
        }
    }

    @Test
    void aSeededSecureRandomGivesTheSameNumbersAsInAProcess() throws Exception {
        SecureRandom real = SecureRandom.getInstance("SHA1PRNG");
        real.setSeed(42);
        Scripts scripts =
                compile(
                        "",
                        "var ids = SecureRandom.getInstance(\"SHA1PRNG\"); ids.setSeed(42);"
                                + logging(List.of("ids.nextLong()")));
        assertEquals(Long.toString(real.nextLong()), log(scripts, 1, "n0").getFirst());
    }

    @Test
    void threadLocalRandomIsReplacedAsATypeButNotInText() throws IOException {
        String text = "see java/util/concurrent/ThreadLocalRandom.html";
        Scripts scripts =
                compile(
                        "ThreadLocalRandom[] kept = {ThreadLocalRandom.current()};",
                        logging(List.of('"' + text + '"', "kept[0].nextDouble(2.5)")));
        assertEquals(text, log(scripts, 1, "n0").getFirst());
        assertEquals(log(scripts, 1, "n0"), log(scripts, 1, "n0"));
    }

    @Test
    void aFieldOfABodyIsNotTakenForTheDestination() throws IOException {
        List<String> log = new ArrayList<>();
        compile(
                        "record Route(String dest) {}",
                        """
                        if (peer.equals("n1")) {
                            node.send(peer, new Ping());
                            node.send("n2", new Route(peer));
                            node.send("n2", new Route(peer));
                            Thread.sleep(20);
                        }\
                        """)
                .run(
                        "script",
                        List.of("-w", "echo", "--node-count", "3", "--rate", "20", "--time-limit", "1"),
                        1,
                        (node, line) -> log.add(node + " " + line));
        assertEquals(List.of(), log.stream().filter(line -> line.startsWith("n0")).toList());
    }
}
