import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import module java.base;
import org.junit.jupiter.api.Test;

/** What the manual promises of the files that only GitHub and Docker run. */
class WorkflowsTest {

    @Test
    void aReleaseIsPublishedAfterAllJobsThatAddToItsDraft() throws IOException {
        String jobs = read(".github/workflows/release.yml").replaceFirst("(?s).*\njobs:\n", "");
        List<String> adding =
                Pattern.compile("(?m)^  ([\\w-]+):\n    needs: package$")
                        .matcher(jobs)
                        .results()
                        .map(job -> job.group(1))
                        .toList();
        assertTrue(adding.contains("windows"), jobs);
        assertEquals(adding.toString(), jobs.replaceFirst("(?s).*\n  publish:\n    needs: ([^\n]*).*", "$1"));
    }

    @Test
    void theDevContainerHasPythonAndGo() throws IOException {
        assertTrue(
                List.of(read(".devcontainer/Dockerfile").split("\\s+")).containsAll(List.of("python3", "golang-go")));
    }

    private static String read(String name) throws IOException {
        Path file = Shell.home().resolve(name);
        assumeTrue(Files.exists(file), "a release has no " + name);
        return Files.readString(file);
    }
}
