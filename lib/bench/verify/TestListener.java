package bench.verify;

/** Receives the events of a test as they happen, for example to print its progress. */
public interface TestListener {

    /** Ignores all events, for a caller that wants only the result. */
    TestListener NONE = _ -> {};

    void on(TestEvent event);
}
