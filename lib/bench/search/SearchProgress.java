package bench.search;

/** Receives the progress of a search, so that a command can show it. */
@FunctionalInterface
public interface SearchProgress {

    /** Reports how many runs have been counted so far, and how many of them have failed. */
    void update(long runs, int failures);
}
