import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import module java.base;

import bench.program.BuildException;
import bench.program.BuildMemo;
import org.junit.jupiter.api.Test;

class BuildMemoTest {
    private final AtomicInteger builds = new AtomicInteger();

    private List<Integer> build(BuildMemo memo, String... sources) {
        return Stream.of(sources)
                .map(source -> memo.get(List.of(source), Integer.class, builds::incrementAndGet))
                .toList();
    }

    @Test
    void aFixedSourceIsBuiltOnce() {
        assertEquals(List.of(1, 2, 1), build(BuildMemo.ofFixedSources(), "a", "b", "a"));
    }

    @Test
    void aSourceThatMayBeEditedIsBuiltEachTime() {
        assertEquals(List.of(1, 2), build(BuildMemo.NONE, "a", "a"));
    }

    @Test
    void aFailedBuildIsTriedAgain() {
        BuildMemo memo = BuildMemo.ofFixedSources();
        assertThrows(
                BuildException.class,
                () ->
                        memo.get(
                                List.of("a"),
                                Integer.class,
                                () -> {
                                    throw new BuildException("the library is still being compiled");
                                }));
        assertEquals(List.of(1), build(memo, "a"));
    }
}
