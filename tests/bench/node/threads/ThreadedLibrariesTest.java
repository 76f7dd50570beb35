import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.node.NodeFactory;
import bench.node.SimulatedNode;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.parallel.Isolated;

/** Popular libraries work on simulated threads, and keep nothing of a node that has ended. */
@Tag("slow")
@Isolated("it measures the memory of this JVM")
@Tag("real")
class ThreadedLibrariesTest {
    private static final int SEEDS = 3;
    private static final List<String> JSON_SAMPLES = List.of("jackson2", "jackson3", "gson");

    private static SampleProgram withSimpleLogger;
    private static SampleProgram withLogback;

    @BeforeAll
    static void compile() throws IOException, InterruptedException {
        SampleProgram program =
                SampleProgram.withLibraries(
                        new TestProject(Shell.home())
                                .libraries(
                                        "echo.java",
                                        "--deps=com.fasterxml.jackson.core:jackson-databind:2.23.1",
                                        "--deps=com.google.code.gson:gson:2.15.0",
                                        "--deps=com.google.guava:guava:33.8.0-jre",
                                        "--deps=org.slf4j:slf4j-simple:2.0.20",
                                        "--deps=ch.qos.logback:logback-classic:1.6.10"));
        withSimpleLogger = program.without("logback");
        withLogback = program.without("slf4j-simple");
    }

    @TestFactory
    Stream<DynamicTest> theyGiveTheResultsOfARealJvm() throws IOException {
        return Stream.concat(
                withSimpleLogger.comparisons(withSimpleLogger.samples(), SEEDS),
                withLogback.comparisons(List.of("slf4j"), SEEDS));
    }

    /** Each thread refers to its node, so none is left if the node is gone. */
    @Test
    @DisabledIfSystemProperty(named = Coverage.AGENT_PROPERTY, matches = ".+", disabledReason = "JaCoCo keeps classes")
    void aRunLeavesNoThreadOrClassLoader() throws Exception {
        for (SampleProgram samples :
                List.of(SampleProgram.named("ThreadSamples"), SampleProgram.named("ConcurrentSamples"), withLogback)) {
            NodeFactory program = samples.load();
            assertEquals(
                    0, SampleRun.survivors(new SampleRun(1).remains(program, samples.samples())), samples.mainClass());
            Reference.reachabilityFence(program);
        }
    }

    @Test
    @DisabledIfSystemProperty(named = Coverage.AGENT_PROPERTY, matches = ".+", disabledReason = "JaCoCo keeps classes")
    void nothingStaysOfAHundredVersions() throws InterruptedException {
        assertEquals(
                0,
                SampleRun.survivors(
                        IntStream.range(0, 100)
                                .boxed()
                                .flatMap(seed -> new SampleRun(seed).remains(withLogback.load(), JSON_SAMPLES).stream())
                                .toList()));
    }

    /** The other half of a gigabyte is for the bench. */
    @Test
    void twentyFiveNodesWithAllLibrariesNeedLessThan500Megabytes() throws IOException {
        long before = usedMegabytes();
        NodeFactory program = withLogback.load();
        SampleRun run = new SampleRun(0);
        List<SimulatedNode> nodes = Stream.generate(() -> run.start(program, "gson")).limit(25).toList();
        withLogback.samples().forEach(sample -> nodes.forEach(node -> node.receive(SampleRun.message(sample))));
        run.pass(1_000);
        long used = usedMegabytes() - before;
        nodes.forEach(SimulatedNode::kill);
        assertEquals(nodes.size() * (1 + withLogback.samples().size()), run.lines().size(), run::toString);
        assertTrue(used < 500, used + " MB");
    }

    private static long usedMegabytes() {
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        memory.gc();
        return (memory.getHeapMemoryUsage().getUsed() + memory.getNonHeapMemoryUsage().getUsed()) >> 20;
    }
}
