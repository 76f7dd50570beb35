package bench.check;

import module java.base;
import bench.history.History;
import bench.history.Op;

/**
 * The writes that clients asked for anywhere in a history. The history is scanned lazily, and only as far as an answer
 * needs, because most runs ask only about a few early writes.
 */
final class RequestedWrites {

    private final KeyAccess.Reader accesses;
    private final Iterator<Op> unscannedInvocations;
    private final Set<KeyAccess> scannedAccesses = new HashSet<>();

    RequestedWrites(History history, KeyAccess.Reader accesses) {
        this.accesses = accesses;
        this.unscannedInvocations = history.invocations().iterator();
    }

    /** Whether any client asked to write this value to this key. */
    boolean contains(Object key, Object value) {
        KeyAccess write = new KeyAccess(key, value, /* isWrite= */ true);
        while (!scannedAccesses.contains(write) && unscannedInvocations.hasNext()) {
            scannedAccesses.addAll(accesses.of(unscannedInvocations.next()));
        }
        return scannedAccesses.contains(write);
    }
}
