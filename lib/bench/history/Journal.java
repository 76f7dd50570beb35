package bench.history;

import module java.base;

/**
 * Receives everything that happens in a run, in the order of time, from the kernel and the clients. The files of a run,
 * the console, the stories and the report are all based on it.
 */
@FunctionalInterface
public interface Journal {

    /** A journal that ignores everything. */
    Journal NOBODY = (_, _) -> { };

    /** Records an event, at nanoseconds since the first launch. Only log lines may come from other threads. */
    void record(long nanos, Event event);

    /** A journal that passes everything on to several others. */
    static Journal all(List<Journal> journals) {
        Journal[] all = journals.toArray(Journal[]::new);
        return (nanos, event) -> {
            synchronized (all) {
                for (Journal journal : all) {
                    journal.record(nanos, event);
                }
            }
        };
    }
}
