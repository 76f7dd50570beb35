package bench.check;

import module java.base;
import bench.base.text.Nouns;
import bench.history.History;
import bench.history.Op;

/**
 * Finds a transactional store that acknowledges writes, but never shows them to another transaction. An instance checks
 * one history, once.
 *
 * <p>Under a weak consistency model, Maelstrom calls such a run valid, because no transaction saw a wrong value. A node
 * that stores nothing at all would pass.
 */
final class EmptyStoreChecker {

    /**
     * How many {@link #misses} fail a run. A correct node may miss a value a few times in a short run, for example
     * while it waits for another node.
     */
    private static final int MIN_MISSES = 5;

    private final History history;
    private final KeyAccess.Reader accesses;

    /** The accesses of the invocations that {@link #wasRequested} has scanned so far. */
    private final Set<KeyAccess> requested = new HashSet<>();

    private final Iterator<Op> unscannedInvocations;

    /** The index in the history at which each process first had a write to each key acknowledged. */
    private final Map<ProcessKey, Integer> firstWriteIndexes = new HashMap<>();

    /**
     * A <i>miss</i> is a read that found nothing in a key which its own process had written earlier. This list has the
     * completion of the transaction of each miss.
     */
    private final List<Op> misses = new ArrayList<>();

    private int acknowledgedWrites;

    /** Whether any transaction found a value in a key that it had just written itself. */
    private boolean sawOwnWrite;

    /** Whether any reply had a register value that no client asked to write. */
    private boolean sawUnrequestedValue;

    private record ProcessKey(int process, Object key) {}

    EmptyStoreChecker(History history, KeyAccess.Reader accesses) {
        this.history = history;
        this.accesses = accesses;
        this.unscannedInvocations = history.invocations().iterator();
    }

    Optional<Violation> check() {
        for (Op begin : history.invocations().toList()) {
            Op end = history.completionOf(begin);
            if (!end.isOk()) {
                continue;
            }
            boolean hasReadAnotherTransaction = scanTransaction(begin, end);
            if (hasReadAnotherTransaction) {
                return Optional.empty();
            }
        }
        if (misses.size() < MIN_MISSES) {
            return Optional.empty();
        }

        String claim = claim();
        return Optional.of(new Violation("nothing-read", List.of(), List.of(misses.getFirst()), _ -> List.of(claim)));
    }

    /**
     * Notes the writes and the misses of a successful transaction. Returns true as soon as it reads what another
     * transaction wrote, which proves that the store keeps something.
     */
    private boolean scanTransaction(Op begin, Op end) {
        Set<Object> keysWritten = new HashSet<>();
        for (KeyAccess access : accesses.of(end)) {
            boolean isUnrequested = hasUnrequestedValue(access);
            boolean hasValue = !isEmpty(access.value()) && !isUnrequested;
            sawUnrequestedValue |= isUnrequested;

            if (access.isWrite()) {
                keysWritten.add(access.key());
                acknowledgedWrites++;
            } else if (keysWritten.contains(access.key())) {
                sawOwnWrite |= hasValue;
            } else if (hasValue) {
                return true;
            } else if (hasProcessWrittenBefore(begin, access.key())) {
                misses.add(end);
            }
        }

        for (Object key : keysWritten) {
            firstWriteIndexes.putIfAbsent(new ProcessKey(begin.process(), key), end.index());
        }
        return false;
    }

    private boolean hasProcessWrittenBefore(Op begin, Object key) {
        Integer writeIndex = firstWriteIndexes.get(new ProcessKey(begin.process(), key));
        return writeIndex != null && writeIndex < begin.index();
    }

    private static boolean isEmpty(Object value) {
        return value == null || (value instanceof List<?> list && list.isEmpty());
    }

    /** Whether an access has a register value that no client asked to write, such as a default of 0. */
    private boolean hasUnrequestedValue(KeyAccess access) {
        Object value = access.value();
        boolean isRegisterValue = value != null && !(value instanceof List<?>);
        return isRegisterValue && !wasRequested(new KeyAccess(access.key(), value, /* isWrite= */ true));
    }

    /** Whether any client asked for this write. Scans only as much of the history as the answer needs. */
    private boolean wasRequested(KeyAccess write) {
        while (!requested.contains(write) && unscannedInvocations.hasNext()) {
            requested.addAll(accesses.of(unscannedInvocations.next()));
        }
        return requested.contains(write);
    }

    private String claim() {
        String qualifier = "";
        if (sawOwnWrite) {
            qualifier = " from an earlier transaction";
        } else if (sawUnrequestedValue) {
            qualifier = " that a client had written";
        }
        String writesWere = Nouns.count(acknowledgedWrites, "write") + (acknowledgedWrites == 1 ? " was" : " were");
        return "No read ever returned a value%s, though %s acknowledged.".formatted(qualifier, writesWere);
    }
}
