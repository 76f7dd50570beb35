package bench.workload.larger;

import module java.base;
import bench.check.KeyAccess;
import bench.check.kafka.OpRecords;
import bench.history.Op;
import bench.history.format.Keyword;
import bench.workload.Settings;
import bench.workload.generator.Generator;
import bench.workload.generator.Invocation;

/** The operations on logs. Readers often crash and begin again at offset 0, so some are always far behind. */
public final class LogOperations implements Operations {

    public static final Invocation POLL = new Invocation("poll", List.of(List.of(Keyword.of("poll"))));
    private static final Invocation CRASH = new Invocation("crash", null);
    private static final double CRASH_PROBABILITY = 1.0 / 8;
    private static final int MAX_ASSIGNED_KEYS = 4;

    private final Settings settings;
    private final Keys keys;
    private final RandomGenerator random;
    private final Map<Integer, Reader> readers = new HashMap<>();

    private enum Reader {
        UNASSIGNED,
        POLLING,
        /** Its commit has failed, so the history lacks what it has polled. Its next poll would seem to skip that. */
        SPOILED
    }

    public LogOperations(Settings settings, Keys keys, RandomGenerator random) {
        this.settings = settings;
        this.keys = keys;
        this.random = random;
    }

    /** The operation that appends this value to this key's log. */
    public static Invocation send(KeyAccess write) {
        return new Invocation("send", List.of(List.of(Keyword.of("send"), write.key().toString(), write.value())));
    }

    @Override
    public Invocation write() {
        return send(keys.write());
    }

    @Override
    public Invocation read(int thread) {
        return switch (readers.getOrDefault(thread, Reader.UNASSIGNED)) {
            case UNASSIGNED -> assign(LongStream.generate(keys::used).limit(MAX_ASSIGNED_KEYS).distinct());
            case POLLING -> random.nextDouble() < CRASH_PROBABILITY ? CRASH : POLL;
            case SPOILED -> CRASH;
        };
    }

    private static Invocation assign(LongStream some) {
        return new Invocation("assign", some.mapToObj(Long::toString).toList());
    }

    @Override
    public void update(int thread, Op end) {
        if (end.isInfo()) { // the thread gets a new client
            readers.put(thread, Reader.UNASSIGNED);
        } else if (end.isOk() && end.f().equals("assign")) {
            readers.put(thread, Reader.POLLING);
        } else if (end.isFail() && end.f().equals("poll")) {
            readers.put(thread, Reader.SPOILED);
        }
    }

    @Override
    public Optional<Generator> finalReads() {
        return Optional.of(new FinalPolls());
    }

    /**
     * A new client of each node polls all logs from their beginnings, until a poll brings no new message. It is
     * assigned three times, because each assignment lists commits, and one that is missing counts only in three lists.
     */
    private final class FinalPolls implements Generator {

        /** The next operations of each thread. */
        private final List<Queue<Invocation>> due = new ArrayList<>();

        private final Map<Integer, Set<Map.Entry<String, Long>>> reachedOffsets = new HashMap<>();

        FinalPolls() {
            Invocation few = assign(keys.allUsed().limit(MAX_ASSIGNED_KEYS));
            List<Invocation> opening = List.of(CRASH, few, few, assign(keys.allUsed()), POLL);
            IntStream.range(0, settings.nodesWithClients()).forEach(_ -> due.add(new ArrayDeque<>(opening)));
        }

        @Override
        public Invocation next(int thread, long nowNanos) {
            return thread < due.size() && due.get(thread).peek() instanceof Invocation next ? next.asFinal() : null;
        }

        @Override
        public void update(int thread, Op op) {
            if (!op.isInvoke() && !advances(thread, op)) {
                due.get(thread).remove();
            }
        }

        /** Whether an operation is a poll that has returned something new. */
        private boolean advances(int thread, Op op) {
            return reachedOffsets
                    .computeIfAbsent(thread, _ -> new HashSet<>())
                    .addAll(OpRecords.of(op).maxOffsets().entrySet());
        }

        @Override
        public boolean isDone() {
            return due.stream().allMatch(Queue::isEmpty);
        }
    }
}
