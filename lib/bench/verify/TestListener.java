package bench.verify;

/** Follows the progress of a test. */
public interface TestListener {

    /** For a caller that wants only the result. */
    TestListener NONE = _ -> {};

    void on(TestEvent event);
}
