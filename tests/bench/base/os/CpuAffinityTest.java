import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import module java.base;
import bench.base.os.CpuAffinity;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("other simulations may have taken all processors")
@Tag("slow")
@Tag("real")
class CpuAffinityTest {

    private static final Path THREAD = Path.of("/proc/thread-self");

    @Test
    void aThreadAndAProcessShareAProcessorAndOthersKeepTheirs() throws Exception {
        Shell.assumeThereIs("taskset");
        assumeTrue(Runtime.getRuntime().availableProcessors() > 1, "there is only one core");
        String before = allowed(THREAD);
        Process process = new ProcessBuilder("cat").start();
        FutureTask<String> sharing =
                new FutureTask<>(() -> {
                    CpuAffinity.pinThreadAndProcess(process.toHandle());
                    return allowed(THREAD);
                });
        Thread.ofPlatform().start(sharing);
        try {
            assertTrue(sharing.get().matches("\\d+"), sharing.get());
            assertEquals(sharing.get(), allowed(Path.of("/proc/" + process.pid())));
            assertEquals(before, allowed(THREAD));
        } finally {
            process.destroy();
        }
    }

    private static String allowed(Path task) throws IOException {
        return Files.readString(task.resolve("status")).replaceFirst("(?s).*Cpus_allowed_list:\\s*(\\S+).*", "$1");
    }
}
