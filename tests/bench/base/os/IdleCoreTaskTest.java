import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;

import bench.base.os.IdleCoreTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When work that is done ahead of time begins and ends. */
class IdleCoreTaskTest {
    private static final Duration INTERVAL = Duration.ofMillis(1);

    private final CompletableFuture<Integer> given = new CompletableFuture<>();

    @ParameterizedTest
    @CsvSource({"2, 0.6, 1", "8, 0.5, 4", "8, 0, 7"})
    void theWorkGetsTheIdleCores(int cores, double load, int idle) throws IOException {
        try (IdleCoreTask _ = new IdleCoreTask(cores, () -> load, INTERVAL, given::complete)) {
            assertEquals(idle, given.join());
        }
    }

    @ParameterizedTest
    @CsvSource({"2, 0.9", "1, 0", "8, -1"})
    void withoutAnIdleCoreItNeverBegins(int cores, double load) throws Exception {
        CountDownLatch readings = new CountDownLatch(5);
        try (IdleCoreTask _ = new IdleCoreTask(cores, () -> {
            readings.countDown();
            return load;
        }, INTERVAL, given::complete)) {
            assertTrue(readings.await(1, TimeUnit.MINUTES));
        }
        assertFalse(given.isDone());
    }

    @Test
    void closingInterruptsTheWorkAndThrowsItsException() {
        IdleCoreTask task = new IdleCoreTask(2, () -> 0, INTERVAL, cores -> {
            given.complete(cores);
            assertThrows(InterruptedException.class, new CountDownLatch(1)::await);
            throw new IOException("disk full");
        });
        given.join();
        assertEquals("disk full", assertThrows(IOException.class, task::close).getMessage());
    }
}
