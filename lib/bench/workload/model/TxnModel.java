package bench.workload.model;

import static bench.workload.model.QuietClient.body;

import module java.base;
import bench.workload.model.Expected.Kind;

/**
 * A map of registers or of lists, in which each transaction does its steps in order. Where reads may lag, that excuses
 * only transactions that write nothing. The others use only keys whose last write their node is known to have.
 *
 * <p>Checking ends at a value that was already written to its key. Where reads may lag, it also ends at a write within
 * {@link #TIE} of the key's last write, or before a read on that node has shown that write.
 */
public final class TxnModel implements Model {

    /** Two writes that are closer in time may get the same timestamp, and then either may win. */
    private static final Duration TIE = Duration.ofSeconds(1);

    /** Longer than a tie, so that a replay whose writes take a little longer has none either. */
    private static final Duration PAUSE_BETWEEN_WRITES = TIE.plusMillis(100);

    private static final int MIN_ROUNDS = 4;

    private final boolean ofLists;
    private final boolean mayLag;
    private final Map<Long, List<Long>> writes = new HashMap<>();
    private final Map<Long, LastWrite> lastWrites = new HashMap<>();

    /** @param value what is written; null for a read */
    private record Step(long key, Long value) {

        boolean isWrite() {
            return value != null;
        }
    }

    /** @param readers the nodes that have shown the write in a later transaction */
    private record LastWrite(long endNanos, Set<String> readers) {}

    public TxnModel(boolean ofLists, boolean mayLag) {
        this.ofLists = ofLists;
        this.mayLag = mayLag;
    }

    @Override
    public void exercise(QuietClient client) {
        for (int round = 0; round < Math.max(MIN_ROUNDS, client.nodes().size()); round++) {
            long x = 2L * round;
            long y = x + 1;
            List<List<List<Object>>> changes =
                    List.of(
                            List.of(read(x), write(x, 5), read(x)),
                            List.of(write(y, 4), read(y), write(y, 3), read(y)),
                            List.of(write(x, 2), write(y, 6)),
                            List.of(write(x, 1), read(x)));
            for (int i = 0; i < changes.size(); i++) {
                client.ask(client.node(round + i / 2), body("txn", "txn", changes.get(i)));
                client.nodes()
                        .forEach(node -> client.ask(node, body("txn", "txn", List.of(read(x), read(y), read(0)))));
                client.pause(PAUSE_BETWEEN_WRITES);
            }
        }
    }

    private static List<Object> read(long key) {
        return Arrays.asList("r", key, null);
    }

    private List<Object> write(long key, long value) {
        return List.of(ofLists ? "append" : "w", key, value);
    }

    @Override
    public Optional<Expected> expect(Request request) {
        List<Step> steps = steps(request);
        boolean isChange = steps.stream().anyMatch(Step::isWrite);
        if (steps.isEmpty()
                || steps.stream().anyMatch(this::repeatsAWrite)
                || isChange && mayLag && !steps.stream().allMatch(step -> followsLastWrite(request, step.key()))) {
            return Optional.empty();
        }
        Kind ofReads = mayLag ? Kind.LAGGING_READ : Kind.READ;
        List<List<Object>> results = results(steps);
        return Optional.of(
                Expected.like(
                        isChange ? Kind.CHANGE : ofReads,
                        "txn",
                        results,
                        actual -> results.equals(normalized(actual))));
    }

    /** Empty unless the request is a well-formed transaction. */
    private List<Step> steps(Request request) {
        if (!request.type().equals("txn") || !(request.get("txn") instanceof List<?> txn)) {
            return List.of();
        }
        List<Step> steps = new ArrayList<>();
        for (Object each : txn) {
            if (!(each instanceof List<?> parts && parts.size() == 3 && parts.get(1) instanceof Long key)) {
                return List.of();
            }
            Step step = new Step(key, parts.getLast() instanceof Long value ? value : null);
            if (!parts.equals(step.isWrite() ? write(key, step.value()) : read(key))) {
                return List.of();
            }
            steps.add(step);
        }
        return steps;
    }

    /** Maelstrom's clients never write a value to the same key twice. */
    private boolean repeatsAWrite(Step step) {
        return step.isWrite() && written(step.key()).contains(step.value());
    }

    /** Whether any correct node must order this request after the last write of a key, even if replicas lag. */
    private boolean followsLastWrite(Request request, long key) {
        LastWrite last = lastWrites.get(key);
        return last == null
                || last.readers().contains(request.node()) && request.nanos() - last.endNanos() > TIE.toNanos();
    }

    private List<Long> written(long key) {
        return writes.getOrDefault(key, List.of());
    }

    /** The steps as the reply must have them. */
    private List<List<Object>> results(List<Step> steps) {
        Map<Long, List<Long>> visible = new HashMap<>();
        List<List<Object>> results = new ArrayList<>();
        for (Step step : steps) {
            List<Long> values = visible.computeIfAbsent(step.key(), key -> new ArrayList<>(written(key)));
            if (step.isWrite()) {
                values.add(step.value());
                results.add(write(step.key(), step.value()));
            } else if (values.isEmpty()) {
                results.add(read(step.key()));
            } else {
                results.add(List.of("r", step.key(), ofLists ? List.copyOf(values) : values.getLast()));
            }
        }
        return results;
    }

    /** A list without appends may be read as null or as empty. */
    private Object normalized(Object value) {
        if (ofLists && value instanceof List<?> items) {
            return items.isEmpty() ? null : items.stream().map(this::normalized).toList();
        }
        return value;
    }

    @Override
    public void apply(Exchange exchange) {
        List<Step> steps = steps(exchange.request());
        boolean isChange = steps.stream().anyMatch(Step::isWrite);
        for (Step step : steps) {
            if (step.isWrite()) {
                writes.computeIfAbsent(step.key(), _ -> new ArrayList<>()).add(step.value());
                lastWrites.put(step.key(), new LastWrite(exchange.end().time(), new HashSet<>()));
            } else if (!isChange && lastWrites.containsKey(step.key())) {
                lastWrites.get(step.key()).readers().add(exchange.node());
            }
        }
    }

    /** The transactions that wrote a key whose result is wrong. */
    @Override
    public List<Exchange> causes(Exchange failed, List<Exchange> changes) {
        List<?> actual = normalized(failed.reply().get("txn")) instanceof List<?> results ? results : List.of();
        List<Step> steps = steps(failed.request());
        List<List<Object>> expected = results(steps);
        Set<Long> wrongKeys =
                IntStream.range(0, steps.size())
                        .filter(i -> i >= actual.size() || !expected.get(i).equals(actual.get(i)))
                        .mapToObj(i -> steps.get(i).key())
                        .collect(Collectors.toSet());
        return changes.stream()
                .filter(change ->
                        steps(change.request()).stream()
                                .anyMatch(step -> step.isWrite() && wrongKeys.contains(step.key())))
                .toList();
    }
}
