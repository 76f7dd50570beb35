import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import bench.check.Checker;
import bench.check.SetFull;
import bench.check.Status;
import bench.check.Verdict;
import bench.check.elle.CausalConsistency;
import bench.check.elle.ListAppend;
import bench.check.elle.RwRegister;
import bench.check.linear.Linearizable;
import bench.history.History;
import bench.history.format.Keyword;
import bench.net.nemesis.Fates.Latency;
import bench.workload.Counter;
import bench.workload.Settings;
import bench.workload.Transactions;
import bench.workload.Workload;
import bench.workload.generator.Generator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Long histories can be judged, with many anomalies or with none. */
@Tag("slow")
class ScaleTest {

    private static final int TXNS = 100_000;
    private static final int PROCESSES = 10;

    private static void assertJudged(Status expected, Checker checker, History history) {
        assertEquals(expected, checker.check(history).valid());
    }

    /**
     * Ten processes take turns, and all are always busy. Every transaction takes effect at its end, but the last
     * process reads from a store that is {@code lag} transactions behind.
     */
    private static History transactions(boolean ofLists, int lag) {
        Workload workload =
                new Transactions(
                        new Settings(
                                List.of("n0"), PROCESSES, Latency.NONE, "grid", null, 4, 16, List.of(), 0, Set.of()),
                        ofLists);
        Generator generator = workload.requests().official().create(new SplittableRandom(1));
        HistoryBuilder history = new HistoryBuilder();
        Map<Object, Object> store = new HashMap<>();
        Map<Object, Object> behind = new HashMap<>();
        List<List<?>> asked = new ArrayList<>();
        for (int i = 0; i < TXNS; i++) {
            int process = i % PROCESSES;
            if (i >= PROCESSES) {
                boolean isBehind = lag > 0 && process == PROCESSES - 1;
                history.ok(process, perform(asked.get(i - PROCESSES), store, isBehind ? behind : store));
            }
            if (i >= PROCESSES + lag) {
                perform(asked.get(i - PROCESSES - lag), behind, behind);
            }
            asked.add((List<?>) generator.next(process, 0).value());
            history.invoke(process, "txn", asked.getLast());
        }
        return history.history();
    }

    private static List<List<Object>> perform(List<?> steps, Map<Object, Object> store, Map<Object, Object> view) {
        List<List<Object>> done = new ArrayList<>();
        for (Object each : steps) {
            List<?> step = (List<?>) each;
            Object key = step.get(1);
            Object value = step.get(2);
            String f = ((Keyword) step.getFirst()).name();
            switch (f) {
                case "r" -> value = view.get(key);
                case "w" -> store.put(key, value);
                default ->
                        store.put(
                                key,
                                Stream.concat(((List<?>) store.getOrDefault(key, List.of())).stream(), Stream.of(value))
                                        .toList());
            }
            done.add(Histories.step(f, key, value));
        }
        return done;
    }

    @Test
    void aHundredThousandTransactions() {
        Checker registers = new RwRegister(List.of("strict-serializable"));
        assertJudged(Status.VALID, registers, transactions(false, 0));
        History stale = transactions(false, 100);
        assertJudged(Status.INVALID, registers, stale);
        assertJudged(Status.INVALID, new CausalConsistency(), stale);
        assertJudged(Status.INVALID, new ListAppend(List.of("strict-serializable")), transactions(true, 100));
    }

    /**
     * Transactions in a circle: each one misses what the one before it wrote. The last three form a circle of their
     * own, too. Returns how many form the one that is shown.
     */
    private static int shownOfCircle(int size) {
        List<String> steps =
                IntStream.range(0, size)
                        .mapToObj(i ->
                                "r %d nil, w %d 1%s"
                                        .formatted(
                                                i,
                                                (i + 1) % size,
                                                i == size - 3 ? ", r -1 nil" : i == size - 1 ? ", w -1 1" : ""))
                        .toList();
        String circle =
                Stream.of("begin", "ok")
                        .flatMap(end ->
                                IntStream.range(0, size).mapToObj(i -> "%d %s %s".formatted(i, end, steps.get(i))))
                        .collect(Collectors.joining("\n"));
        Verdict verdict = new RwRegister(List.of("serializable")).check(Histories.of(circle));
        return verdict.violations().getFirst().operations().size();
    }

    /** The search starts from each transaction, and goes around. It has a million steps, and 50 an edge. */
    @Test
    void theShortestCycleIsShownIfItIsFoundInTime() {
        assertEquals(3, shownOfCircle(1_010));
        assertEquals(2_000, shownOfCircle(2_000));
    }

    @Test
    void fiftyMillionPairsOfAnElementAndARead() {
        List<Object> elements = LongStream.range(0, 5_000).mapToObj(Object.class::cast).toList();
        HistoryBuilder history = new HistoryBuilder();
        for (int i = 0; i < elements.size(); i++) {
            history.done(0, "add", elements.get(i)).read(1, elements.subList(0, i)).read(2, elements.subList(0, i + 1));
        }
        assertJudged(Status.VALID, new SetFull("add"), history.history());
    }

    @Test
    void aHundredThousandAdditionsHalfOfThemUndecided() {
        assertJudged(
                Status.VALID,
                Counter::check,
                Histories.of(
                        """
                        (1..50000) {} ok add -3 | (50001..75000) {} info add 4 | (75001..100000) {} info add -5
                        0 ok read -150000 :final?\
                        """));
    }

    @Test
    void aHundredThousandOperationsOnARegisterSomeOfWhichNeverEnded() {
        HistoryBuilder history = new HistoryBuilder();
        for (int process = 100; process < 110; process++) {
            history.invoke(process, "write", List.of("x", process)).info(process);
        }
        for (int i = 0; i < 20_000; i++) {
            Object value = List.of("x", i % 5);
            history.invoke(0, "read", Arrays.asList("x", null))
                    .invoke(1, "write", value)
                    .invoke(2, "write", value)
                    .invoke(3, "write", List.of("x", 7))
                    .invoke(4, "write", value)
                    .ok(3)
                    .ok(4)
                    .ok(2)
                    .ok(1)
                    .ok(0, value);
        }
        assertJudged(Status.VALID, new Linearizable(), history.history());
    }
}
