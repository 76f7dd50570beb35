package bench.run.client;

import module java.base;

/**
 * Chooses the {@code msg_id} of each client request.
 *
 * <p>As in Maelstrom, each client counts from 1. But the clients of {@code --added-clients} share one counter that
 * begins far above that. If the test itself has only one client per node, a node may rely on never seeing the same
 * {@code msg_id} twice, and an added client must not break such a node.
 */
final class MessageIds {

    /**
     * The last id that a client takes from its own counter. It is far beyond the requests of any level, and below the
     * million by which some nodes keep their own ids apart.
     */
    private static final int MAX_UNSHARED_ID = 500_000;

    private int lastSharedId = MAX_UNSHARED_ID;

    /** Returns the ids 1, 2, 3 and so on, for a client of a test that has no added clients. */
    static IntSupplier counting() {
        return new AtomicInteger()::incrementAndGet;
    }

    /**
     * Returns the ids for one of the test's own clients, if the test also has added clients. They count from 1, and in
     * a very long run go on with the shared counter.
     */
    IntSupplier own() {
        IntSupplier counter = counting();
        return () -> {
            int id = counter.getAsInt();
            return id <= MAX_UNSHARED_ID ? id : nextSharedId();
        };
    }

    /** Returns the ids for an added client. No other request has any of them. */
    IntSupplier added() {
        return this::nextSharedId;
    }

    private int nextSharedId() {
        return ++lastSharedId;
    }
}
