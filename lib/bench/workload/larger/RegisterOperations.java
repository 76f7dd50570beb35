package bench.workload.larger;

import module java.base;
import bench.check.KeyAccess;
import bench.check.linear.RegisterCall;
import bench.history.Op;
import bench.workload.Settings;
import bench.workload.generator.Generator;
import bench.workload.generator.Invocation;

/** The operations of {@code lin-kv}. No value is written twice to a key, so a stale or lost one shows. */
public final class RegisterOperations implements Operations {

    /** Each change with an unknown outcome multiplies the checker's work, so a key gets no writes after this many. */
    private static final int MAX_UNKNOWN = 4;

    private static final double CAS_SHARE = 0.25;

    private final Settings settings;
    private final Keys keys;
    private final RandomGenerator random;
    private final SortedSet<Long> written = new TreeSet<>();
    private final Map<Object, Integer> unknown = new HashMap<>();
    private final Map<Object, Object> acknowledged = new HashMap<>();

    public RegisterOperations(Settings settings, Keys keys, RandomGenerator random) {
        this.settings = settings;
        this.keys = keys;
        this.random = random;
    }

    @Override
    public Invocation write() {
        KeyAccess write = keys.write();
        long key = checkable((Long) write.key());
        written.add(key);
        return acknowledged.containsKey(key) && random.nextDouble() < CAS_SHARE
                ? new Invocation("cas", List.of(key, List.of(acknowledged.get(key), write.value())))
                : new Invocation("write", List.of(key, write.value()));
    }

    @Override
    public Invocation read(int thread) {
        return readOf(checkable(keys.used()));
    }

    /** This key, or the one that has taken its place. */
    private long checkable(long key) {
        return unknown.getOrDefault(key, 0) < MAX_UNKNOWN ? key : checkable(key + keys.count());
    }

    private static Invocation readOf(long key) {
        return new Invocation("read", Arrays.asList(key, null));
    }

    @Override
    public void update(int thread, Op end) {
        RegisterCall call = RegisterCall.of(end);
        if (end.isInfo()) {
            unknown.merge(call.key(), 1, Integer::sum);
        } else if (end.isOk() && !call.isRead()) {
            acknowledged.put(call.key(), call.left());
        }
    }

    @Override
    public Optional<Generator> finalReads() {
        return Optional.of(Generator.finalReads(settings, written.stream().map(RegisterOperations::readOf).toList()));
    }
}
