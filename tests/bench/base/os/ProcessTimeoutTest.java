import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import module java.base;
import bench.base.os.Children;
import bench.base.os.ProcessTimeout;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** A process runs out of time by being idle or by computing, but not by the clock on the wall. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "elsewhere this needs ps")
@Tag("real")
class ProcessTimeoutTest {

    private static final Duration SHORT = Duration.ofMillis(250);
    private static final Duration LONG = Duration.ofMinutes(10);
    private static final String LOOP = "while :; do :; done";

    private Process process;

    private ProcessTimeout of(String script, Duration maxProcessorTime) throws IOException {
        process = Children.start(new ProcessBuilder("sh", "-c", script));
        return new ProcessTimeout(process, maxProcessorTime);
    }

    @AfterEach
    void kill() {
        Children.kill(process);
    }

    @Tag("slow")
    @Test
    void aProcessAtWorkIsWaitedForBeyondItsIdleTime() throws Exception {
        assertEquals(
                Optional.of("done"),
                of(LOOP, LONG)
                        .await(
                                () -> {
                                    Thread.sleep(SHORT.multipliedBy(4));
                                    return "done";
                                },
                                SHORT));
    }

    @Test
    void anIdleProcessRunsOutOfTime() throws Exception {
        assertEquals(Optional.empty(), of("read line", LONG).await(() -> process.waitFor(), SHORT));
    }

    @Test
    void aProcessThatLoopsRunsOutOfProcessorTime() throws Exception {
        ProcessTimeout timeout = of(LOOP, SHORT);
        assertEquals(Optional.empty(), timeout.await(process::waitFor, LONG));
        assertFalse(timeout.isAtWork());
    }
}
