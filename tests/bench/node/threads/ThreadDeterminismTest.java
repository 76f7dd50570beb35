import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import module java.base;
import bench.node.NodeFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The seed alone decides what a program with races does. */
@Tag("slow")
@Tag("real")
class ThreadDeterminismTest {
    private static final int SEEDS = 200;

    @Test
    void aBusyJvmGivesTheSameHistoriesInAnotherOrderAndTwoAtOnce() {
        SampleProgram samples = SampleProgram.named("ProcessSamples");
        NodeFactory program = samples.load();
        List<String> histories = IntStream.range(0, SEEDS).mapToObj(seed -> history(program, seed)).toList();
        assertEquals(SEEDS, Set.copyOf(histories).size());
        Shell.Result other =
                Shell.in(Shell.home())
                        .run(
                                "",
                                Shell.java(
                                                getClass().getName(),
                                                "-Dsamples=" + samples.classpath().getFirst(),
                                                "-Djdk.virtualThreadScheduler.parallelism=4")
                                        .toArray());
        assertEquals(0, other.status(), other.err());
        assertIterableEquals(histories, other.out().lines().toList());
    }

    private static String history(NodeFactory program, int seed) {
        return new SampleRun(seed).finish(program, "race").history().toString();
    }

    /** The other JVM. */
    static void main() {
        for (int i = 0; i < 2; i++) {
            Thread.ofPlatform()
                    .daemon()
                    .start(() -> {
                        while (true) {
                            Thread.onSpinWait();
                        }
                    });
        }
        NodeFactory program =
                new SampleProgram("ProcessSamples", List.of(Path.of(System.getProperty("samples")))).load();
        IntStream.range(0, SEEDS).boxed().toList().reversed().stream()
                .gather(Gatherers.mapConcurrent(2, seed -> history(program, seed)))
                .toList()
                .reversed()
                .forEach(System.out::println);
    }
}
