package bench.run.client;

import module java.base;

/**
 * Numbers the requests of clients. As in Maelstrom, each counts from 1. Added clients share one counter instead, since
 * a node with one client of its own may rely on never seeing a {@code msg_id} twice.
 */
final class MessageIds {

    /** Far beyond the requests of any level, and below the million by which some nodes keep their ids apart. */
    private static final int MAX_OWN = 500_000;

    private int lastShared = MAX_OWN;

    /** For a client of a test without added ones. */
    static IntSupplier counting() {
        return new AtomicInteger()::incrementAndGet;
    }

    /** For one of the test's own clients. In a very long run, it goes on with the shared counter. */
    IntSupplier own() {
        IntSupplier count = counting();
        return () -> {
            int id = count.getAsInt();
            return id <= MAX_OWN ? id : ++lastShared;
        };
    }

    IntSupplier added() {
        return () -> ++lastShared;
    }
}
