import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.run.TestOptions;
import bench.search.swarm.FairShareScheduler;
import org.junit.jupiter.api.Test;

/** Tests that take unequally long get the same time, and no two runs the same seed. */
class FairShareSchedulerTest {

    private static final long LONG_NANOS = 100;
    private static final long SHORT_NANOS = 1;

    private final AtomicLong now = new AtomicLong();
    private final Map<Double, Long> nanosByRate = new TreeMap<>();
    private final Set<Long> seeds = new TreeSet<>();

    @Test
    void aLongTestIsPlayedLessOften() {
        TestOptions longTest = Scripts.parse("any", List.of("-w", "echo", "--rate", "1"), 1);
        TestOptions shortTest = Scripts.parse("any", List.of("-w", "echo", "--rate", "2"), 1);
        FairShareScheduler shares = new FairShareScheduler(List.of(longTest, shortTest), now::get);
        for (int run = 0; run < 1010; run++) {
            shares.play(test -> {
                long nanos = test.rate() == 1 ? LONG_NANOS : SHORT_NANOS;
                now.addAndGet(nanos);
                nanosByRate.merge(test.rate(), nanos, Long::sum);
                seeds.add(test.seed());
            });
        }
        assertEquals(Map.of(1.0, 1000L, 2.0, 1000L), nanosByRate);
        assertEquals(1010, seeds.size());
    }
}
