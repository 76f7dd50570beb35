package bench.check;

import module java.base;
import bench.base.text.Nouns;
import bench.history.History;
import bench.history.Op;

/**
 * Finds a transactional store that acknowledges writes, but never shows them to another transaction.
 *
 * <p>Under a weak consistency model, Maelstrom calls such a run valid, because no transaction saw a wrong value. A node
 * that stores nothing at all would pass.
 */
public final class EmptyStoreChecker {

    /**
     * A run fails only if it has at least this many {@link #misses}. A correct node may miss a value a few times in a
     * short run, for example while it waits for another node.
     */
    private static final int MIN_MISSES = 5;

    private final History history;
    private final KeyAccess.Reader accesses;

    // What clients have asked for, as far as the history has been scanned; see wasRequested.
    private final Set<KeyAccess> requestedAccesses = new HashSet<>();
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

    private EmptyStoreChecker(History history, KeyAccess.Reader accesses) {
        this.history = history;
        this.accesses = accesses;
        this.unscannedInvocations = history.invocations().iterator();
    }

    public static Optional<Violation> in(History history, KeyAccess.Reader accesses) {
        return new EmptyStoreChecker(history, accesses).check();
    }

    private Optional<Violation> check() {
        List<Op> successes = history.invocations().map(history::completionOf).filter(Op::isOk).toList();
        if (successes.stream().anyMatch(this::readsFromAnotherTransaction)) {
            return Optional.empty(); // the store keeps something
        }

        successes.forEach(this::countWritesAndMisses);
        if (misses.size() < MIN_MISSES) {
            return Optional.empty();
        }

        String claim = describeEmptyStore();
        return Optional.of(new Violation("nothing-read", List.of(), List.of(misses.getFirst()), _ -> List.of(claim)));
    }

    /** Whether a transaction found a client's value in a key that it had not written itself. */
    private boolean readsFromAnotherTransaction(Op end) {
        Set<Object> keysWritten = new HashSet<>();
        for (KeyAccess access : accesses.of(end)) {
            if (access.isWrite()) {
                keysWritten.add(access.key());
            } else if (!keysWritten.contains(access.key()) && hasClientValue(access)) {
                return true;
            }
        }
        return false;
    }

    /** Notes the writes and the misses of a successful transaction that has read nothing from any other. */
    private void countWritesAndMisses(Op end) {
        Op begin = history.invocationOf(end);
        Set<Object> keysWritten = new HashSet<>();
        for (KeyAccess access : accesses.of(end)) {
            sawUnrequestedValue |= hasUnrequestedValue(access);
            if (access.isWrite()) {
                keysWritten.add(access.key());
                acknowledgedWrites++;
            } else if (keysWritten.contains(access.key())) {
                sawOwnWrite |= hasClientValue(access);
            } else if (hasProcessWrittenBefore(begin, access.key())) {
                misses.add(end);
            }
        }

        for (Object key : keysWritten) {
            firstWriteIndexes.putIfAbsent(new ProcessKey(begin.process(), key), end.index());
        }
    }

    private boolean hasProcessWrittenBefore(Op begin, Object key) {
        Integer writeIndex = firstWriteIndexes.get(new ProcessKey(begin.process(), key));
        return writeIndex != null && writeIndex < begin.index();
    }

    /** Whether an access has a value that is neither empty nor made up by the node. */
    private boolean hasClientValue(KeyAccess access) {
        return !isEmpty(access.value()) && !hasUnrequestedValue(access);
    }

    private static boolean isEmpty(Object value) {
        return value == null || (value instanceof List<?> list && list.isEmpty());
    }

    /** Whether an access has a register value that no client asked to write, such as a default of 0. */
    private boolean hasUnrequestedValue(KeyAccess access) {
        Object value = access.value();
        boolean isRegisterValue = value != null && !(value instanceof List<?>);
        return isRegisterValue && !wasRequested(KeyAccess.write(access.key(), value));
    }

    /**
     * Whether any client asked for this write. The history is scanned only as far as the answer needs, because most
     * runs ask only about a few early writes.
     */
    private boolean wasRequested(KeyAccess write) {
        while (!requestedAccesses.contains(write) && unscannedInvocations.hasNext()) {
            requestedAccesses.addAll(accesses.of(unscannedInvocations.next()));
        }
        return requestedAccesses.contains(write);
    }

    private String describeEmptyStore() {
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
