import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.base.os.CpuActivityProbe;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A process that loops computes, and one that sleeps does not, on Linux and without its folder of processes. */
@Tag("real")
class CpuActivityProbeTest {

    @TempDir static Path folder;

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyAProcessThatComputesLooksSo(boolean asOnThisSystem) throws Exception {
        if (!asOnThisSystem) {
            Shell.assumeThereIs("ps");
        }
        CpuActivityProbe looks = asOnThisSystem ? new CpuActivityProbe() : new CpuActivityProbe(folder, "ps");
        Process loops = new ProcessBuilder("sh", "-c", "while :; do :; done").start();
        Process sleeps = new ProcessBuilder("sleep", "1000").start();
        try {
            looks.isComputing(loops.toHandle());
            Await.until("it loops", () -> looks.isComputing(loops.toHandle()));
            Await.until("it uses the processor", () -> looks.processorTime(loops.toHandle()).isPositive());
            Await.until("it sleeps", () -> !looks.isComputing(sleeps.toHandle()));
        } finally {
            loops.destroyForcibly().waitFor();
            sleeps.destroyForcibly().waitFor();
        }
        assertFalse(looks.isComputing(loops.toHandle()), "it has ended");
    }

    /** The first four are in the format of macOS, the others in that of POSIX. An ended process has no line. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    R+     0:02.50 | true  | PT2.5S
                    U    125:00.01 | true  | PT2H5M0.01S
                    Ss     0:00.00 | false | PT0S
                    S      1:00,25 | false | PT1M0.25S
                    R     01:02:03 | true  | PT1H2M3S
                    S   2-00:00:01 | false | PT48H1S
                    ''             | false | PT0S
                    """)
    void withoutLinuxPsTellsTheStateAndTheProcessorTime(String line, boolean computes, Duration time)
            throws IOException {
        CpuActivityProbe looks =
                new CpuActivityProbe(folder, Shell.program(folder.resolve("ps"), "echo '" + line + "'").toString());
        assertEquals(computes, looks.isComputing(ProcessHandle.current()));
        assertEquals(time, looks.processorTime(ProcessHandle.current()));
    }

    @Test
    void aNameThatIsCutInsideACharacterDoesNotHideTheState() throws IOException {
        Files.write(folder.resolve("stat"), "12 (caf\u00C3) R 1".getBytes(StandardCharsets.ISO_8859_1));
        assertTrue(CpuActivityProbe.hasState(folder, 'R'));
    }
}
