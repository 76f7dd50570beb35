import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.program.project.BuildTool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How the errors of Gradle are read. A script stands in for it. */
@Tag("real")
class BuildToolTest {

    @TempDir private Path folder;

    /** Builds a project in which every task but {@code assemble} fails for this reason. */
    private Optional<String> build(String reason) throws Exception {
        Files.writeString(
                folder.resolve("gradlew"),
                """
                echo $3 >>tasks.txt
                echo "* What went wrong:
                %s

                * Try:"
                [ $3 = assemble ]
                """
                        .formatted(reason));
        return BuildTool.GRADLE.build(folder.resolve("build.gradle"), Contexts.in(folder));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Selection failed\n  "})
    void anUnknownTaskLeadsToTheNextOne(String heading) throws Exception {
        assertEquals(Optional.empty(), build(heading + "Task '$3' not found in root project 'app'."));
        assertEquals(List.of("installDist", "shadowJar", "assemble"), Files.readAllLines(folder.resolve("tasks.txt")));
    }

    @Test
    void anotherErrorIsQuotedWithItsCause() throws Exception {
        assertEquals(
                Optional.of("* What went wrong: Execution failed. > Could not find json:$version."),
                build("Execution failed.\n  > Could not find json:\\$version."));
    }
}
