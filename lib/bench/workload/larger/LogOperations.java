package bench.workload.larger;

import module java.base;
import bench.check.KeyAccess;
import bench.check.kafka.OpRecords;
import bench.history.Op;
import bench.history.format.Keyword;
import bench.workload.Settings;
import bench.workload.generator.Generator;
import bench.workload.generator.Invocation;

/**
 * The operations of the workload {@code kafka} in a larger run, which goes on until {@code --writes} writes are
 * acknowledged. A write sends a message to a log. A reading client is first assigned a few keys, and then polls their
 * logs. It often crashes and begins again at offset 0, so some readers are always far behind.
 */
public final class LogOperations implements Operations {

    public static final Invocation POLL = new Invocation("poll", List.of(List.of(Keyword.of("poll"))));
    private static final Invocation CRASH = new Invocation("crash", null);

    /** The probability of a crash in place of a poll. More crashes give more polls from 0, but fewer that go on. */
    private static final double CRASH_PROBABILITY = 1.0 / 8;

    /** Keeps a poll small, however many keys the run has. */
    private static final int MAX_ASSIGNED_KEYS = 4;

    private final Settings settings;
    private final Keys keys;
    private final RandomGenerator random;
    private final Map<Integer, ReaderState> stateByThread = new HashMap<>();

    private enum ReaderState {
        /** The client is new, and needs keys before it can poll. */
        UNASSIGNED,
        POLLING,
        /**
         * A poll has failed, perhaps only in its commit. The history then lacks the messages that the client has got,
         * and its next poll would seem to skip them. So the client must crash.
         */
        MUST_CRASH
    }

    public LogOperations(Settings settings, Keys keys, RandomGenerator random) {
        this.settings = settings;
        this.keys = keys;
        this.random = random;
    }

    /** Returns the operation that appends the value of this write to the log of its key. */
    public static Invocation send(KeyAccess write) {
        List<Object> microOperation = List.of(Keyword.of("send"), write.key().toString(), write.value());
        return new Invocation("send", List.of(microOperation));
    }

    @Override
    public Invocation write() {
        return send(keys.nextWrite());
    }

    @Override
    public Invocation read(int thread) {
        return switch (stateByThread.getOrDefault(thread, ReaderState.UNASSIGNED)) {
            case UNASSIGNED -> assign(LongStream.generate(keys::drawUsedKey).limit(MAX_ASSIGNED_KEYS).distinct());
            case POLLING -> random.nextDouble() < CRASH_PROBABILITY ? CRASH : POLL;
            case MUST_CRASH -> CRASH;
        };
    }

    private static Invocation assign(LongStream assignedKeys) {
        return new Invocation("assign", assignedKeys.mapToObj(Long::toString).toList());
    }

    @Override
    public void update(int thread, Op completion) {
        if (completion.isInfo()) { // after a crash or another unknown outcome, the thread gets a new client
            stateByThread.put(thread, ReaderState.UNASSIGNED);
        } else if (completion.isOk() && completion.f().equals("assign")) {
            stateByThread.put(thread, ReaderState.POLLING);
        } else if (completion.isFail() && completion.f().equals("poll")) {
            stateByThread.put(thread, ReaderState.MUST_CRASH);
        }
    }

    @Override
    public Optional<Generator> finalReads() {
        return Optional.of(new FinalPolls());
    }

    /**
     * Lets a new client of each node poll all logs from their beginnings, until a poll brings no new message.
     *
     * <p>The client is assigned keys three times. Each assignment makes it list the committed offsets, and the checker
     * reports a missing commit only if three lists lack it.
     */
    private final class FinalPolls implements Generator {

        /** For each thread, its remaining operations. The first one stays in its queue while it is in flight. */
        private final List<Queue<Invocation>> remainingByThread = new ArrayList<>();

        /** For each thread, the pairs of a key and an offset at which its polls have ended so far. */
        private final Map<Integer, Set<Map.Entry<String, Long>>> reachedOffsetsByThread = new HashMap<>();

        FinalPolls() {
            Invocation assignFew = assign(keys.allUsed().limit(MAX_ASSIGNED_KEYS));
            Invocation assignAll = assign(keys.allUsed());
            List<Invocation> operations = List.of(CRASH, assignFew, assignFew, assignAll, POLL);
            for (int thread = 0; thread < settings.countNodesWithClients(); thread++) {
                remainingByThread.add(new ArrayDeque<>(operations));
            }
        }

        @Override
        public Invocation next(int thread, long nowNanos) {
            if (thread >= remainingByThread.size()) {
                return null;
            }
            Invocation operation = remainingByThread.get(thread).peek();
            return operation == null ? null : operation.asFinal();
        }

        /** Removes a completed operation from its queue. A poll that has got further stays there, and is repeated. */
        @Override
        public void update(int thread, Op op) {
            if (op.isInvoke()) {
                return;
            }
            Set<Map.Entry<String, Long>> reached = reachedOffsetsByThread.computeIfAbsent(thread, _ -> new HashSet<>());
            boolean hasReachedNewOffset = reached.addAll(OpRecords.of(op).maxOffsets().entrySet());
            if (!hasReachedNewOffset) {
                remainingByThread.get(thread).remove();
            }
        }

        @Override
        public boolean isDone() {
            return remainingByThread.stream().allMatch(Queue::isEmpty);
        }
    }
}
