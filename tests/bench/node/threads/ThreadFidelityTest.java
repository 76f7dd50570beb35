import module java.base;
import bench.node.jvm.NodeConsole;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Correct programs with threads give the results that they give on a real JVM. */
@Tag("real")
class ThreadFidelityTest {
    private static final int SEEDS = 8;

    @Tag("slow")
    @TestFactory
    Stream<DynamicTest> threadsAndMonitors() throws IOException {
        SampleProgram program = SampleProgram.named("ThreadSamples");
        return program.comparisons(program.samples(), SEEDS);
    }

    @Tag("slow")
    @TestFactory
    Stream<DynamicTest> callsThroughInterfacesOfTheProgram() throws IOException {
        SampleProgram program = SampleProgram.named("InterfaceSamples");
        return program.comparisons(program.samples(), SEEDS);
    }

    @Tag("slow")
    @TestFactory
    Stream<DynamicTest> executorsLocksAndCollections() throws IOException {
        SampleProgram program = SampleProgram.named("ConcurrentSamples");
        return program.comparisons(program.samples(), SEEDS);
    }

    @Tag("slow")
    @TestFactory
    Stream<DynamicTest> monitorsStreamsAndLoggersOfTheJdk() throws IOException {
        NodeConsole.install();
        SampleProgram program = SampleProgram.named("JdkSamples");
        return program.comparisons(program.samples(), SEEDS);
    }

    @TestFactory
    Stream<DynamicTest> eachNodeStartsWithTheNamesAndStaticsOfANewJvm() {
        return SampleProgram.named("ProcessSamples").comparisons(List.of("firstUse"), SEEDS);
    }

    @TestFactory
    Stream<DynamicTest> aClosedStandardStreamStaysClosed() {
        return SampleProgram.named("ProcessSamples").comparisons(List.of("closedStreams"), 1);
    }
}
