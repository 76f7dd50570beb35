package bench.base;

import module java.base;

/**
 * A value that is computed on the first call of {@link #get}, and then cached. It is thread-safe. If the computation
 * throws or returns null, the next call computes again.
 */
public final class Lazy<T> implements Supplier<T> {

    private final Supplier<T> computation;
    private T value;

    public Lazy(Supplier<T> computation) {
        this.computation = computation;
    }

    @Override
    public synchronized T get() {
        if (value == null) {
            value = computation.get();
        }
        return value;
    }
}
