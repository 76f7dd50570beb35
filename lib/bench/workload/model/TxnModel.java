package bench.workload.model;

import static bench.workload.model.QuietClient.body;

import module java.base;
import bench.check.KeyAccess;
import bench.check.MissedWrite;
import bench.workload.model.Expected.Kind;

/**
 * The sequential reference {@link Model} of the transactional workloads: a map of registers or of lists. A transaction
 * is a list of micro-operations such as {@code ["r", 1, null]} or {@code ["w", 1, 7]}, which take effect in order.
 *
 * <p>Under a weak consistency model, reads may lag. That excuses only read-only transactions, because only those can be
 * repeated. So a transaction that writes is checked only if lag cannot affect it. For each of its keys, the node must
 * have shown the key's last write in a read, and that write must be more than {@link #TIE_WINDOW} ago.
 *
 * <p>Checking ends without a failure at any other transaction that writes, and at a write of a value that its key has
 * had before. {@link #exercise} sends neither, but a shrunk or edited scenario may.
 */
public final class TxnModel implements Model {

    /** Two writes that are closer in time may get the same timestamp, and then either may win. */
    private static final Duration TIE_WINDOW = Duration.ofSeconds(1);

    /** A little longer than the tie window, so that a replay whose writes take a little longer has no tie either. */
    private static final Duration PAUSE_BETWEEN_WRITES = TIE_WINDOW.plusMillis(100);

    /** Each round of the script uses two new keys, so even a single node is tested with several. */
    private static final int MIN_ROUNDS = 4;

    /** A micro-operation is {@code [function, key, value]}. */
    private static final int MICRO_OP_LENGTH = 3;

    private final boolean usesLists;
    private final boolean mayLag;

    /** For each key, all values that were written or appended to it, oldest first. */
    private final Map<Long, List<Long>> valuesByKey = new HashMap<>();

    private final Map<Long, LastWrite> lastWriteByKey = new HashMap<>();

    /**
     * A micro-operation of a request.
     *
     * @param value what is written; null for a read
     */
    private record MicroOp(long key, Long value) {

        boolean isWrite() {
            return value != null;
        }
    }

    /**
     * The latest write of a key.
     *
     * @param endNanos when the write was acknowledged
     * @param readers  the nodes that have shown the write in a later read-only transaction
     */
    private record LastWrite(long endNanos, Set<String> readers) {}

    /**
     * @param usesLists true if transactions append to lists, and false if they write to registers
     * @param mayLag  whether the consistency model lets a read miss the latest writes
     */
    public TxnModel(boolean usesLists, boolean mayLag) {
        this.usesLists = usesLists;
        this.mayLag = mayLag;
    }

    // ---- The script ----

    /**
     * Follows each writing transaction by a read on every node, and by a pause, so that the order of all writes is
     * certain.
     */
    @Override
    public void exercise(QuietClient client) {
        int rounds = Math.max(MIN_ROUNDS, client.nodes().size());
        for (int round = 0; round < rounds; round++) {
            runRound(client, round);
        }
    }

    /** Runs four writing transactions on two new keys: two on one node, and then two on the next. */
    private void runRound(QuietClient client, int round) {
        long x = 2L * round;
        long y = x + 1;
        String firstNode = client.nodeForTurn(round);
        String secondNode = client.nodeForTurn(round + 1);
        List<List<Object>> readBack = List.of(read(x), read(y), read(0)); // key 0 must outlast the later rounds

        writeAndReadBack(client, firstNode, List.of(read(x), write(x, 5), read(x)), readBack);
        writeAndReadBack(client, firstNode, List.of(write(y, 4), read(y), write(y, 3), read(y)), readBack);
        writeAndReadBack(client, secondNode, List.of(write(x, 2), write(y, 6)), readBack);
        writeAndReadBack(client, secondNode, List.of(write(x, 1), read(x)), readBack);
    }

    /** Runs a writing transaction on one node, and then a read-only transaction on every node. */
    private static void writeAndReadBack(
            QuietClient client, String writer, List<List<Object>> transaction, List<List<Object>> readBack) {
        client.sendUntilAccepted(writer, body("txn", "txn", transaction));
        for (String reader : client.nodes()) {
            client.sendUntilAccepted(reader, body("txn", "txn", readBack));
        }
        client.delayNextRequest(PAUSE_BETWEEN_WRITES);
    }

    /** Returns the JSON form of a read without a result. */
    private static List<Object> read(long key) {
        return Arrays.asList("r", key, null);
    }

    /** Returns the JSON form of a write. */
    private List<Object> write(long key, long value) {
        return List.of(usesLists ? "append" : "w", key, value);
    }

    // ---- The oracle ----

    @Override
    public Optional<Expected> expect(Request request) {
        List<MicroOp> ops = parse(request);
        if (ops.isEmpty() || ops.stream().anyMatch(this::repeatsAWrite)) {
            return Optional.empty();
        }
        boolean isChange = ops.stream().anyMatch(MicroOp::isWrite);
        if (isChange && mayBeAffectedByLag(request, ops)) {
            return Optional.empty();
        }

        Kind kindOfRead = mayLag ? Kind.LAGGING_READ : Kind.READ;
        Kind kind = isChange ? Kind.CHANGE : kindOfRead;
        List<List<Object>> results = expectedResults(ops);
        return Optional.of(Expected.matching(kind, "txn", results, actual -> results.equals(normalize(actual))));
    }

    /** Returns the micro-operations of a request, or an empty list unless it is a well-formed transaction. */
    private List<MicroOp> parse(Request request) {
        if (!request.type().equals("txn") || !(request.get("txn") instanceof List<?> items)) {
            return List.of();
        }
        List<MicroOp> ops = new ArrayList<>();
        for (Object item : items) {
            Optional<MicroOp> op = parseMicroOp(item);
            if (op.isEmpty()) {
                return List.of();
            }
            ops.add(op.get());
        }
        return ops;
    }

    private Optional<MicroOp> parseMicroOp(Object item) {
        if (item instanceof List<?> parts && parts.size() == MICRO_OP_LENGTH && parts.get(1) instanceof Long key) {
            if (parts.equals(read(key))) {
                return Optional.of(new MicroOp(key, null));
            }
            if (parts.getLast() instanceof Long value && parts.equals(write(key, value))) {
                return Optional.of(new MicroOp(key, value));
            }
        }
        return Optional.empty();
    }

    /** Whether this writes a value that its key has had before, which Maelstrom's clients never do. */
    private boolean repeatsAWrite(MicroOp op) {
        return op.isWrite() && valuesOf(op.key()).contains(op.value());
    }

    private boolean mayBeAffectedByLag(Request request, List<MicroOp> ops) {
        return mayLag && !ops.stream().allMatch(op -> mustFollowLastWrite(request, op.key()));
    }

    /** Whether any correct node must order this request after the last write of a key, even if replicas lag. */
    private boolean mustFollowLastWrite(Request request, long key) {
        LastWrite last = lastWriteByKey.get(key);
        if (last == null) {
            return true;
        }
        boolean nodeHasWrite = last.readers().contains(request.node());
        boolean isBeyondTie = request.nanos() - last.endNanos() > TIE_WINDOW.toNanos();
        return nodeHasWrite && isBeyondTie;
    }

    private List<Long> valuesOf(long key) {
        return valuesByKey.getOrDefault(key, List.of());
    }

    /** Returns the micro-operations as the reply must have them. A read sees its own transaction's earlier writes. */
    private List<List<Object>> expectedResults(List<MicroOp> ops) {
        Map<Long, List<Long>> visibleByKey = new HashMap<>();
        List<List<Object>> results = new ArrayList<>();
        for (MicroOp op : ops) {
            List<Long> visible = visibleByKey.computeIfAbsent(op.key(), key -> new ArrayList<>(valuesOf(key)));
            if (op.isWrite()) {
                visible.add(op.value());
                results.add(write(op.key(), op.value()));
            } else if (visible.isEmpty()) {
                results.add(read(op.key()));
            } else {
                Object result = usesLists ? List.copyOf(visible) : visible.getLast();
                results.add(List.of("r", op.key(), result));
            }
        }
        return results;
    }

    /** Replaces each empty list in a reply with null, because a list without appends may be read as either. */
    private Object normalize(Object value) {
        if (usesLists && value instanceof List<?> items) {
            return items.isEmpty() ? null : items.stream().map(this::normalize).toList();
        }
        return value;
    }

    @Override
    public void apply(Exchange exchange) {
        List<MicroOp> ops = parse(exchange.request());
        boolean isReadOnly = ops.stream().noneMatch(MicroOp::isWrite);
        for (MicroOp op : ops) {
            if (op.isWrite()) {
                valuesByKey.computeIfAbsent(op.key(), _ -> new ArrayList<>()).add(op.value());
                lastWriteByKey.put(op.key(), new LastWrite(exchange.end().time(), new HashSet<>()));
            } else if (isReadOnly && lastWriteByKey.containsKey(op.key())) {
                lastWriteByKey.get(op.key()).readers().add(exchange.node());
            }
        }
    }

    /** Returns the transactions that wrote a key whose result is wrong. */
    @Override
    public List<Exchange> causes(Exchange failed, List<Exchange> changes) {
        Set<Long> wrongKeys = keysWithWrongResults(failed);
        return changes.stream().filter(change -> writesAnyOf(change.request(), wrongKeys)).toList();
    }

    /** Finds the first read that lacks the last earlier write of its key, and returns that write. */
    @Override
    public Optional<MissedWrite> missedWrite(Exchange failed, List<Exchange> changes) {
        List<MicroOp> ops = parse(failed.request());
        List<?> actual = resultsOf(failed);
        Set<Long> ownKeys = new HashSet<>();
        for (int i = 0; i < Math.min(ops.size(), actual.size()); i++) {
            long key = ops.get(i).key();
            if (ops.get(i).isWrite()) {
                ownKeys.add(key);
            } else if (!ownKeys.contains(key) && lacksLastWrite(actual.get(i), key)) {
                Exchange writer =
                        changes.stream()
                                .filter(change -> writesAnyOf(change.request(), Set.of(key)))
                                .toList()
                                .getLast();
                KeyAccess write = KeyAccess.write(key, valuesOf(key).getLast());
                return Optional.of(writer.missedBy(failed, write));
            }
        }
        return Optional.empty();
    }

    /** Whether the result of a read, such as {@code ["r", 1, 7]}, is well-formed, but lacks the key's last value. */
    private boolean lacksLastWrite(Object result, long key) {
        if (valuesOf(key).isEmpty() || !(result instanceof List<?> parts) || parts.size() != MICRO_OP_LENGTH) {
            return false;
        }
        Long last = valuesOf(key).getLast();
        return parts.getLast() instanceof List<?> items ? !items.contains(last) : !last.equals(parts.getLast());
    }

    private List<?> resultsOf(Exchange exchange) {
        return normalize(exchange.reply().get("txn")) instanceof List<?> results ? results : List.of();
    }

    private Set<Long> keysWithWrongResults(Exchange failed) {
        List<?> actual = resultsOf(failed);
        List<MicroOp> ops = parse(failed.request());
        List<List<Object>> expected = expectedResults(ops);

        Set<Long> wrongKeys = new HashSet<>();
        for (int i = 0; i < ops.size(); i++) {
            if (i >= actual.size() || !expected.get(i).equals(actual.get(i))) {
                wrongKeys.add(ops.get(i).key());
            }
        }
        return wrongKeys;
    }

    private boolean writesAnyOf(Request request, Set<Long> keys) {
        return parse(request).stream().anyMatch(op -> op.isWrite() && keys.contains(op.key()));
    }
}
