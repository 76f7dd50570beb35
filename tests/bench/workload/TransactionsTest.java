import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.history.format.Keyword;
import bench.net.nemesis.Fates.Latency;
import bench.workload.Settings;
import bench.workload.Transactions;
import bench.workload.Workload;
import bench.workload.generator.Generator;
import org.junit.jupiter.api.Test;

/** The transactions that clients ask for. */
class TransactionsTest {

    private static final int TXNS = 20_000;

    private static Settings settings(Integer keyCount) {
        return new Settings(List.of("n0", "n1"), 2, Latency.NONE, "grid", keyCount, 4, 16, List.of("read-committed"),
                0, Set.of());
    }

    private static List<List<?>> txns(Workload workload) {
        Generator generator = workload.requests().official().create(new SplittableRandom(1));
        List<List<?>> txns = new ArrayList<>();
        IntStream.range(0, TXNS).forEach(i -> txns.add((List<?>) generator.next(0, 0).value()));
        return txns;
    }

    private static List<List<?>> steps(List<List<?>> txns) {
        List<List<?>> steps = new ArrayList<>();
        txns.forEach(txn -> txn.forEach(step -> steps.add((List<?>) step)));
        return steps;
    }

    private static boolean isRead(List<?> step) {
        return step.getFirst().equals(Keyword.of("r"));
    }

    @Test
    void allLengthsUpToTheMostAreEquallyLikely() {
        Map<Integer, Integer> counts = new TreeMap<>();
        txns(new Transactions(settings(null), false)).forEach(txn -> counts.merge(txn.size(), 1, Integer::sum));
        assertEquals(Set.of(1, 2, 3, 4), counts.keySet());
        counts.values().forEach(count -> assertEquals(TXNS / 4.0, count, TXNS / 40.0));
    }

    @Test
    void aKeyNeverGetsAValueTwiceNorMoreWritesThanAllowed() {
        Set<List<Object>> written = new HashSet<>();
        Map<Object, Long> highest = new HashMap<>();
        for (List<?> step : steps(txns(new Transactions(settings(3), false)))) {
            if (isRead(step)) {
                assertNull(step.get(2));
            } else {
                assertTrue(written.add(List.of(step.get(1), step.get(2))), () -> "twice: " + step);
                assertEquals(highest.merge(step.get(1), 1L, Long::sum), step.get(2));
            }
        }
        assertEquals(16, highest.values().stream().mapToLong(Long::longValue).max().orElseThrow());
    }

    @Test
    void eachKeyIsTwiceAsPopularAsTheOneBeforeIt() {
        Settings longLived =
                new Settings(List.of("n0"), 1, Latency.NONE, "grid", 4, 4, TXNS * 4, List.of("read-committed"), 0,
                        Set.of());
        Map<Object, Integer> counts = new TreeMap<>();
        List<List<?>> steps = steps(txns(new Transactions(longLived, false)));
        steps.forEach(step -> counts.merge(step.get(1), 1, Integer::sum));
        assertEquals(List.of(0L, 1L, 2L, 3L), List.copyOf(counts.keySet()));
        for (long key = 0; key < 4; key++) {
            assertEquals(steps.size() * Math.scalb(1, (int) key) / 15, counts.get(key), steps.size() / 50.0);
        }
    }

    @Test
    void tenKeysAreInUseUnlessTheSettingsSayOtherwise() {
        Settings usual =
                new Settings(List.of("n0"), 1, Latency.NONE, "grid", null, 4, TXNS * 4, List.of("read-committed"), 0,
                        Set.of());
        Generator generator = new Transactions(usual, false).requests().official().create(new SplittableRandom(1));
        Set<Object> keys = new HashSet<>();
        IntStream.range(0, TXNS).forEach(i ->
                ((List<?>) generator.next(0, 0).value()).forEach(step -> keys.add(((List<?>) step).get(1))));
        assertEquals(10, keys.size());
    }

    @Test
    void listsAreAppendedTo() {
        Set<Object> names = new HashSet<>();
        steps(txns(new Transactions(settings(null), true))).forEach(step -> names.add(step.getFirst()));
        assertEquals(Set.of(Keyword.of("r"), Keyword.of("append")), names);
    }
}
