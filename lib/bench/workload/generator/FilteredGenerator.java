package bench.workload.generator;

import module java.base;
import bench.history.Op;

/** Passes on the operations of another generator, except those that {@code --without} excludes by name. */
public final class FilteredGenerator implements Generator {

    /**
     * How many excluded operations are skipped in a row before a thread gets none. There must be a limit, because some
     * threads have only one kind of operation, and that may be the excluded one.
     */
    private static final int MAX_DRAWS = 100;

    private final Set<String> excludedNames;
    private final Generator source;

    public FilteredGenerator(Set<String> excludedNames, Generator source) {
        this.excludedNames = excludedNames;
        this.source = source;
    }

    @Override
    public Invocation next(int thread, long nowNanos) {
        for (int draw = 0; draw < MAX_DRAWS; draw++) {
            Invocation candidate = source.next(thread, nowNanos);
            if (candidate == null || !excludedNames.contains(candidate.f())) {
                return candidate;
            }
        }
        return null;
    }

    @Override
    public void update(int thread, Op op) {
        source.update(thread, op);
    }

    @Override
    public boolean isDone() {
        return source.isDone();
    }
}
