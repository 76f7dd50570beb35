import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;

import module java.base;
import bench.node.NodeFactory;
import bench.node.SimulatedNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node cannot tell whether an earlier node has used its classes. In a replay, the JVM initializes them. */
class ResettableClassesTest {
    private static final int SEEDS = 20;

    private static final String ORDER_OF_INITIALIZATION =
            """
            static int say(String text) { IO.println(text); return 1; }
            static class Base { static long inherited = say("base"); }
            static class Derived extends Base { static double own = say("derived"); static void call() {} }
            static class Stateless extends Parent { static void call() { say("call"); } }
            static class Parent { static { say("parent"); } }
            static class Created { static { say("created"); } Created(int argument) {} }
            static class Referenced { static { say("referenced"); } }
            static class Constant { static final int ONE = 1; static { say("never"); } }
            static class Named { static { say("named"); } }
            static class Lazy { static { say("lazy"); } }
            static class Reflected { static Object value = say("reflected"); }
            static class First { static int value = Second.value + 1; }
            static class Second { static int value = First.value + 10; }
            static class Broken { static int value = say("broken") / (First.value - 11); }

            static void useBroken() {
                try {
                    Broken.value++;
                } catch (LinkageError e) {
                    say(e.getClass().getSimpleName());
                }
            }

            void main() throws Exception {
                Class.forName("Sample$Named");
                Class.forName("Sample$Named");
                Class.forName("Sample$Lazy", false, Sample.class.getClassLoader());
                Class.forName(Sample.class.getModule(), "Sample$Lazy");
                say("loaded");
                Class.forName("Sample$Lazy", true, Sample.class.getClassLoader());
                say("field " + Reflected.class.getDeclaredField("value").get(null));
                say("inherited " + Derived.inherited++ + Constant.ONE);
                Derived.call();
                Stateless.call();
                new Created(Base.inherited > 0 ? say("argument") : 0);
                Supplier<Referenced> reference = Referenced::new;
                say("reference");
                reference.get();
                say("cycle " + First.value + " " + Second.value);
                useBroken();
                useBroken();
            }
            """;

    private static final String RACE =
            """
            enum Kind { ONE(1), TWO(2) { int weight() { return 3; } };
                final int weight;
                Kind(int weight) { this.weight = weight; }
                int weight() { return weight; }
            }
            static final Random RANDOM = new Random();
            static int sum;

            void work() {
                for (String name : List.of("ONE", "TWO", "ONE")) {
                    Kind kind = Kind.valueOf(name);
                    sum += switch (kind) { case ONE -> RANDOM.nextInt(10); case TWO -> kind.weight(); };
                    IO.println(sum);
                }
            }

            void main() {
                IO.readln();
                new Thread(this::work).start();
                new Thread(this::work).start();
            }
            """;

    /** A library with the usual kinds of static state. Each use says what it has found. */
    private static final String LIBRARY =
            """
            package library;

            import module java.base;
            import java.util.logging.Level;
            import java.util.logging.Logger;

            public class Library {
                private static final Map<String, Integer> CACHE = new ConcurrentHashMap<>();
                private static final Logger LOGGER = Logger.getLogger("library");
                private static final ThreadLocal<int[]> USES = ThreadLocal.withInitial(() -> new int[1]);
                private static final ExecutorService POOL = Executors.newFixedThreadPool(1);

                public static String use() throws Exception {
                    String thread = POOL.submit(() -> Thread.currentThread().getName() + " " + ++USES.get()[0]).get();
                    String found = CACHE.merge("key", 1, Integer::sum) + " " + LOGGER.getLevel() + " " + thread;
                    LOGGER.setLevel(Level.FINE);
                    return found;
                }
            }
            """;

    @TempDir private Path folder;

    private SampleProgram compile(String members) throws IOException {
        String source = "import module java.base;\nclass Sample {\n%s\n}".formatted(members);
        Scripts.compile(List.of(Files.writeString(folder.resolve("Sample.java"), source)), folder);
        return new SampleProgram("Sample", List.of(folder));
    }

    private static ClassLoader loaderOf(SimulatedNode node) {
        return node.state().orElseThrow().getClass().getClassLoader();
    }

    /** Runs a node to its end, and returns the loader of its classes. */
    private static ClassLoader finish(NodeFactory program, SampleRun run) {
        SimulatedNode node = run.start(program, "any");
        run.pass(1_000);
        node.kill();
        return loaderOf(node);
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    static int n; int next() { return ++n; }                                                   | true
                    static final int[] N = {0}; int next() { return ++N[0]; }                                  | true
                    record R() { static byte n; } int next() { return ++R.n; }                                 | true
                    enum E { A, B } static int n; int next() { return n += E.B.ordinal(); }                    | true
                    enum E { A; int n; } int next() { return ++E.A.n; }                                        | false
                    enum E { A; final int[] n = {0}; } int next() { return ++E.A.n[0]; }                       | false
                    static int n; enum E { A; E() { n++; } } int next() { return E.A.ordinal() + n; }          | false
                    interface I { int[] N = {0}; } int next() { return ++I.N[0]; }                             | false
                    enum E { A; int n = 1; } static int n; int next() { return n += E.A.n; }                   | true
                    interface Unused { int[] N = {0}; } static int n; int next() { return ++n; }               | true
                    static int n; int next() throws Exception { Class.forName("Sample"); return ++n; }         | true
                    static int n; int next() { getClass().getDeclaredFields(); return ++n; }                   | false
                    enum E { A; volatile int n = 1; } static int n; int next() { return n += E.A.n; }          | false
                    static int n; int next() { java.lang.invoke.MethodHandles.lookup(); return ++n; }          | false
                    """)
    void eachNodeStartsFromFreshState(String members, boolean isReused) throws IOException {
        NodeFactory program = compile(members + " void main() throws Exception { IO.println(next()); }").load();
        Set<ClassLoader> loaders = new HashSet<>();
        for (int node = 0; node < 3; node++) {
            SampleRun run = new SampleRun(node);
            loaders.add(finish(program, run));
            assertEquals(List.of("1"), run.lines(), run::toString);
        }
        assertEquals(isReused ? 1 : 3, loaders.size());
    }

    @Test
    void noStateOfALibraryPassesToALaterNode() throws IOException {
        String main = "class Sample { void main() throws Exception { %1$s %1$s } }";
        Path sample = folder.resolve("Sample.java");
        Files.writeString(sample, main.formatted("IO.println(library.Library.use());"));
        Path library = Files.writeString(folder.resolve("Library.java"), LIBRARY);
        Scripts.compile(List.of(sample, library), folder);
        Path jar = folder.resolve("library.jar");
        try (FileSystem files = FileSystems.newFileSystem(jar, Map.of("create", true))) {
            Files.createDirectory(files.getPath("library"));
            Files.move(folder.resolve("library/Library.class"), files.getPath("library/Library.class"));
        }
        NodeFactory program = new SampleProgram("Sample", List.of(folder, jar)).load();

        Set<ClassLoader> loaders = new HashSet<>();
        for (int node = 0; node < 3; node++) {
            SampleRun run = new SampleRun(node);
            loaders.add(finish(program, run));
            assertEquals(List.of("1 null pool-1-thread-1 1", "2 FINE pool-1-thread-1 2"), run.lines(), run::toString);
        }
        assertEquals(1, loaders.size());
    }

    @Test
    void nodesThatRunAtOnceShareNoClasses() throws IOException {
        NodeFactory program = compile("static int n; void main() { n++; }").load();
        SimulatedNode killedTwice = new SampleRun(0).start(program, "any");
        killedTwice.kill();
        killedTwice.kill();
        SampleRun run = new SampleRun(0);
        assertNotSame(loaderOf(run.start(program, "any")), loaderOf(run.start(program, "any")));
    }

    @Test
    void classesAreInitializedWhenTheJvmWouldDoIt() throws IOException {
        NodeFactory program = compile(ORDER_OF_INITIALIZATION).load();
        List<String> expected = new SampleRun(0).asReplay().finish(program.reportingLines(), "any").lines();
        assertEquals(List.of("broken", "ExceptionInInitializerError", "NoClassDefFoundError"), tail(expected));

        Set<ClassLoader> loaders = new HashSet<>();
        for (int node = 0; node < 2; node++) {
            SampleRun run = new SampleRun(0);
            loaders.add(finish(program, run));
            assertEquals(expected, run.lines(), run::toString);
        }
        assertEquals(1, loaders.size());
    }

    private static List<String> tail(List<String> lines) {
        return lines.subList(lines.indexOf("broken"), lines.size());
    }

    @Test
    void aSeedGivesTheSameRunWithNewAndWithUsedClasses() throws IOException {
        NodeFactory program = compile(RACE).load();
        NodeFactory replayed = program.reportingLines();
        Set<ClassLoader> loaders = new HashSet<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            SampleRun run = new SampleRun(seed);
            loaders.add(finish(program, run));
            assertEquals(6, run.lines().size(), run::toString);
            assertEquals(new SampleRun(seed).asReplay().finish(replayed, "any").history(), run.history());
        }
        assertEquals(1, loaders.size());
    }
}
