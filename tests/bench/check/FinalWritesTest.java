import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.check.Violation;
import bench.check.elle.FinalWrites;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares the inference with a search through all orders of a few transactions. Dependencies have no cycle exactly if
 * the committed transactions have an order in which each key's final value is written last and, for G1c, each value is
 * written before it is read.
 */
class FinalWritesTest {

    private static final int HISTORIES = 400;
    private static final List<Long> KEYS = List.of(0L, 1L, 2L);

    private final Random random = new Random(1);

    private record Txn(String outcome, Map<Long, Long> reads, List<Map.Entry<Long, Long>> writes) {

        boolean isOk() {
            return outcome.equals("ok");
        }

        /** Its last write to this key; null if it has none. */
        Long left(Object key) {
            return writes.reversed().stream()
                    .filter(write -> write.getKey().equals(key))
                    .map(Map.Entry::getValue)
                    .findFirst()
                    .orElse(null);
        }

        @Override
        public String toString() {
            return Stream.concat(
                            reads.entrySet().stream().map(read -> "r " + read),
                            writes.stream().map(write -> "w " + write))
                    .collect(Collectors.joining(", ", outcome + " ", ""))
                    .replace('=', ' ');
        }
    }

    /** An ambiguous history has failed and indeterminate transactions, and repeated values. It may hide a cycle. */
    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"read-uncommitted, false", "read-committed, false", "read-uncommitted, true", "read-committed, true"})
    void aCycleIsReportedOnlyIfNoOrderAvoidsIt(String model, boolean isAmbiguous) {
        int withCycles = 0;
        for (int i = 0; i < HISTORIES; i++) {
            List<Txn> txns = randomTransactions(isAmbiguous);
            Map<Object, Object> finals = new HashMap<>();
            KEYS.forEach(key -> randomValue(txns, key).ifPresent(value -> finals.put(key, value)));
            String history =
                    IntStream.range(0, txns.size())
                            .mapToObj(process -> process + " " + txns.get(process))
                            .collect(Collectors.joining(" | "));
            String input = history + ", ending with " + finals;

            List<Violation> cycles = FinalWrites.cycles(Histories.of(history), finals, List.of(model));
            for (Violation cycle : cycles) {
                assertTrue(new Search(txns, finals, cycle.anomaly().equals("G1c")).findsNoOrder(), input);
            }
            if (!isAmbiguous || !cycles.isEmpty()) {
                assertEquals(
                        new Search(txns, finals, model.equals("read-committed")).findsNoOrder(),
                        !cycles.isEmpty(),
                        input);
            }
            withCycles += cycles.isEmpty() ? 0 : 1;
        }
        assertTrue(
                withCycles >= HISTORIES * 0.01 && withCycles <= HISTORIES * 0.9, withCycles + " histories have cycles");
    }

    private List<Txn> randomTransactions(boolean isAmbiguous) {
        List<Txn> txns = new ArrayList<>();
        long unused = 0;
        for (int count = random.nextInt(2, 5); count > 0; count--) {
            List<Map.Entry<Long, Long>> writes = new ArrayList<>();
            for (int steps = random.nextInt(1, 5); steps > 0; steps--) {
                writes.add(Map.entry(anyOf(KEYS), isAmbiguous ? random.nextLong(8) : unused++));
            }
            String outcome = isAmbiguous ? anyOf(List.of("ok", "ok", "ok", "ok", "info", "fail")) : "ok";
            txns.add(new Txn(outcome, new TreeMap<>(), writes));
        }
        for (Txn txn : txns) {
            long key = anyOf(KEYS);
            randomValue(txns, key).ifPresent(value -> txn.reads().put(key, value));
        }
        return txns;
    }

    /** Any value that was written to this key, even an aborted or intermediate one. Sometimes there is none. */
    private Optional<Long> randomValue(List<Txn> txns, long key) {
        List<Long> values =
                txns.stream()
                        .flatMap(txn -> txn.writes().stream())
                        .filter(write -> write.getKey() == key)
                        .map(Map.Entry::getValue)
                        .toList();
        return values.isEmpty() || random.nextInt(10) == 0 ? Optional.empty() : Optional.of(anyOf(values));
    }

    private <T> T anyOf(List<T> items) {
        return items.get(random.nextInt(items.size()));
    }

    /** Tries each order of the acknowledged transactions together with any of the indeterminate ones. */
    private record Search(List<Txn> txns, Map<Object, Object> finals, boolean countsReads) {

        boolean findsNoOrder() {
            return !completes(List.of(), txns.stream().filter(txn -> !txn.outcome().equals("fail")).toList());
        }

        private boolean completes(List<Txn> order, List<Txn> rest) {
            if (rest.stream().noneMatch(Txn::isOk) && finals.keySet().stream().allMatch(key -> endsRight(order, key))) {
                return true;
            }
            for (Txn next : rest) {
                List<Txn> longer = Stream.concat(order.stream(), Stream.of(next)).toList();
                if (canRead(next, longer) && completes(longer, rest.stream().filter(txn -> txn != next).toList())) {
                    return true;
                }
            }
            return false;
        }

        private boolean endsRight(List<Txn> order, Object key) {
            Long last =
                    order.reversed().stream()
                            .map(txn -> txn.left(key))
                            .filter(Objects::nonNull)
                            .findFirst()
                            .orElse(null);
            return finals.get(key).equals(last) || !leaves(txns, key, finals.get(key));
        }

        private boolean canRead(Txn reader, List<Txn> soFar) {
            return !countsReads
                    || !reader.isOk()
                    || reader.reads().entrySet().stream()
                            .allMatch(read ->
                                    leaves(soFar, read.getKey(), read.getValue())
                                            || !leaves(txns, read.getKey(), read.getValue()));
        }

        /** A value that no transaction leaves is G1a or G1b, and no part of a cycle. */
        private static boolean leaves(List<Txn> some, Object key, Object value) {
            return some.stream().anyMatch(txn -> !txn.outcome().equals("fail") && value.equals(txn.left(key)));
        }
    }
}
