package bench.history;

import module java.base;

/**
 * Caches a value that is computed from the body of a message, so that consecutive messages with the same body need only
 * one computation.
 *
 * <p>A node that sends its whole state to every peer fills a journal with such messages. The network gives them the
 * same {@code String} instance, so this class compares references, and never has to compare long texts.
 */
public final class BodyMemo<T> {

    private final Function<Event.Send, T> computation;
    private String lastBody;
    private T lastResult;

    /** @param computation must give equal results for equal bodies */
    public BodyMemo(Function<Event.Send, T> computation) {
        this.computation = computation;
    }

    public T get(Event.Send send) {
        if (send.body() != lastBody) { // compares references on purpose
            lastResult = computation.apply(send);
            lastBody = send.body();
        }
        return lastResult;
    }
}
