package bench.search;

/** Is told how far a search has come, so that a command can show it. */
@FunctionalInterface
public interface SearchProgress {

    void update(long runs, int failures);
}
