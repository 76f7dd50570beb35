package bench.workload;

import module java.base;
import bench.check.EmptyStoreChecker;
import bench.check.KeyAccess;
import bench.check.SafetyChecker;
import bench.check.UnwrittenValueChecker;
import bench.check.Violation;
import bench.check.elle.ListAppend;
import bench.check.elle.Mop;
import bench.check.elle.RwRegister;
import bench.check.liveness.Coordination;
import bench.check.liveness.LivenessChecker;
import bench.history.History;
import bench.history.Op;
import bench.history.format.Keyword;
import bench.workload.generator.Generator;
import bench.workload.generator.Invocation;
import bench.workload.generator.Renaming;
import bench.workload.generator.Requests;
import bench.workload.generator.SingleUseKeys;
import bench.workload.larger.Ranges;
import bench.workload.larger.TxnOperations;
import bench.workload.model.Model;
import bench.workload.model.TxnModel;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Transactions over a few busy keys. A transaction is a list of steps, each {@code [f key value]}. A read ({@code r})
 * has null for the value that the node fills in. Every write gives its key a new value.
 *
 * @param ofLists whether transactions append to lists ({@code txn-list-append}), in place of writing to registers
 */
public record Transactions(Settings settings, boolean ofLists) implements Workload {

    /** Two requests that tell a node of lists from one of registers, by what their second step reads. */
    public static final String APPEND_AND_READ = "{\"type\":\"txn\",\"txn\":[[\"append\",1,7],[\"r\",1,null]]}";
    public static final String WRITE_AND_READ = "{\"type\":\"txn\",\"txn\":[[\"w\",1,7],[\"r\",1,null]]}";

    private static final String READ = "r";

    private String write() {
        return ofLists ? "append" : "w";
    }

    @Override
    public List<OperationType> operations() {
        String example = ofLists ? "[[:r 1 nil] [:append 1 7]]" : "[[:r 1 nil] [:w 1 7]]";
        return List.of(new OperationType("txn", example, Mop::accesses));
    }

    @Override
    public Requests requests() {
        Ranges ranges = ofLists ? Ranges.of("list", "element") : Ranges.of("register", "version").withBacklog();
        Requests requests = Requests.of(this::generator).renamedBy(Renaming::inSteps).withLargerRuns(
                ranges.withTransactions(), (keys, random) -> new TxnOperations(settings, keys, random, ofLists));
        return ofLists || settings.maxTxnLength() < 2 || settings.nodes().size() < 2 ? requests
                : requests.withSingleUseKeys(_ -> new SingleUseKeys(settings.nodes().size(), this::twoWrites));
    }

    /** Generates transactions of one step up to the maximum of the settings, all lengths equally likely. */
    private Generator generator(RandomGenerator random) {
        KeyPool keys = new KeyPool(settings, random);
        return (_, _) -> {
            int length = random.nextInt(1, settings.maxTxnLength() + 1);
            List<List<Object>> steps = new ArrayList<>(length);
            for (int i = 0; i < length; i++) {
                KeyAccess access = keys.next();
                steps.add(step(access.isWrite() ? write() : READ, access.key(), access.value()));
            }
            return new Invocation("txn", steps);
        };
    }

    /** The clients of one node write a key twice. The read gives Elle a dependency to check. */
    private List<Invocation> twoWrites(long key) {
        return List.of(new Invocation("txn", List.of(step(write(), key, 1L))),
                new Invocation("txn", List.of(step(READ, key, null), step(write(), key, 2L))));
    }

    @Override
    public boolean reusesClients() {
        return true;
    }

    @Override
    public Client client() {
        return invocation -> new ClientStep.Ask(request(Mop.all(invocation.value())), "txn", reply -> {
            List<Object> steps = new ArrayList<>(reply.list());
            steps.replaceAll(step -> answered(step, reply));
            return new ClientStep.Done(steps);
        });
    }

    private static ObjectNode request(List<Mop> steps) {
        ObjectNode request = ClientStep.request("txn");
        ArrayNode txn = request.putArray("txn");
        steps.forEach(step -> txn.addArray().add(step.f().name()).add((Long) step.key()).add((Long) step.value()));
        return request;
    }

    /** Reads a step of the reply. Like Maelstrom, it does not check whether this step was requested. */
    private List<Object> answered(Object step, ClientStep.Reply reply) {
        if (step instanceof List<?> parts && parts.size() == 3
                && (READ.equals(parts.get(0)) && isReadable(parts.get(2)) || write().equals(parts.get(0)))) {
            return step((String) parts.get(0), parts.get(1), parts.get(2));
        }
        throw reply.malformed("a step must be [\"%s\", key, value] or [\"%s\", key, value]".formatted(READ, write()));
    }

    /** Whether a read may return this value. A list is null before the first append. */
    private boolean isReadable(Object value) {
        return !ofLists || value == null || value instanceof List<?>;
    }

    private static List<Object> step(String f, Object key, Object value) {
        return new Mop(Keyword.of(f), key, value).toList();
    }

    @Override
    public Coordination coordination() {
        return Coordination.CONSENSUS;
    }

    @Override
    public Model model() {
        return new TxnModel(ofLists, !settings.consistencyModels().contains("strict-serializable"));
    }

    @Override
    public Checkers checkers() {
        SafetyChecker safety = (history, audited) -> UnwrittenValueChecker.unwritten(history, Mop::accesses)
                .or(() -> audited.isEmpty() ? nothingRead(history) : Optional.empty()).stream().toList();
        if (ofLists) {
            return Checkers.of(new ListAppend(settings.consistencyModels()), safety);
        }
        return Checkers.of(new RwRegister(settings.consistencyModels()), safety).withChecksBeyondFlyIo(
                Set.of(ReplicaAudit.DIVERGED, ReplicaAudit.INVISIBLE_WRITE, "nothing-read", "left-over", "G0", "G1c"),
                Set.of("txn"));
    }

    /** Weak consistency models let a write appear late, so a short run proves nothing. */
    private static Optional<Violation> nothingRead(History history) {
        List<Op> ops = history.ops();
        boolean isLong = !ops.isEmpty()
                && ops.getLast().time() - ops.getFirst().time() >= LivenessChecker.RECOVERY_NANOS;
        return isLong ? EmptyStoreChecker.in(history, Mop::accesses) : Optional.empty();
    }

    /** Each key comes with the kind of its step, because a lock may keep out only the writers. */
    @Override
    public List<?> keysOf(ObjectNode request) {
        return request.path("txn").valueStream().map(step -> List.of(step.get(0), step.get(1))).toList();
    }

    /** Only registers need their replicas compared: a list tells Elle the order of its writes. */
    @Override
    public Audits audits() {
        return new Audits(_ -> List.of(), List::of, ofLists ? Optional.empty() : Optional.of(history ->
                new ReplicaAudit(history, settings.consistencyModels(), settings.maxTxnLength())), Transactions::renew);
    }

    private static void renew(ObjectNode request, LongSupplier unusedValues) {
        for (JsonNode step : request.path("txn")) {
            if (!step.path(0).asString().equals(READ)) {
                ((ArrayNode) step).set(2, unusedValues.getAsLong());
            }
        }
    }

    /**
     * The keys in use at a time. Each key is twice as popular as the one before it. A key that has had its maximum of
     * writes is replaced by a new one. So a test has busy keys, quiet keys and new keys.
     */
    static final class KeyPool {

        private static final int DEFAULT_KEY_COUNT = 10;

        /** A double ends at 2 to the power of 1023. */
        private static final int MOST_POPULAR = 1000;

        private final List<Long> keys;
        private final int maxWritesPerKey;
        private final RandomGenerator random;
        private final Map<Long, Long> writes = new HashMap<>();
        private long nextKey;

        KeyPool(Settings settings, RandomGenerator random) {
            this.nextKey = settings.keyCount() == null ? DEFAULT_KEY_COUNT : settings.keyCount();
            this.keys = new ArrayList<>(LongStream.range(0, nextKey).boxed().toList());
            this.maxWritesPerKey = settings.maxWritesPerKey();
            this.random = random;
        }

        /** A read, or a write of a value that the key never had. Both are equally likely, unless a key is used up. */
        KeyAccess next() {
            while (true) {
                boolean write = random.nextBoolean();
                int index = randomIndex();
                long key = keys.get(index);
                if (!write) {
                    return KeyAccess.read(key, null);
                }
                long value = writes.merge(key, 1L, Long::sum);
                if (value <= maxWritesPerKey) {
                    return KeyAccess.write(key, value);
                }
                writes.remove(key);
                keys.set(index, nextKey++);
            }
        }

        /** A random index. That of i has a probability proportional to 2 to the power of i. */
        private int randomIndex() {
            int popular = Math.min(keys.size(), MOST_POPULAR);
            double point = 1 + random.nextDouble() * (Math.scalb(1.0, popular) - 1);
            return keys.size() - popular + Math.min(Math.getExponent(point), popular - 1);
        }
    }
}
