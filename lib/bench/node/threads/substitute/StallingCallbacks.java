package bench.node.threads.substitute;

import module java.base;

/** Wraps the function that a program gives to a collection or a stream, so that its thread may stall at an element. */
public final class StallingCallbacks {

    private StallingCallbacks() {}

    public static <T> Consumer<T> ofConsumer(Consumer<T> action, int site) {
        return action.andThen(_ -> Hooks.mayStall(site));
    }

    public static <K, V> BiConsumer<K, V> ofBiConsumer(BiConsumer<K, V> action, int site) {
        return action.andThen((_, _) -> Hooks.mayStall(site));
    }

    public static <T, R> Function<T, R> ofFunction(Function<T, R> function, int site) {
        return function.andThen(result -> afterStall(result, site));
    }

    public static <T> Predicate<T> ofPredicate(Predicate<T> test, int site) {
        Objects.requireNonNull(test);
        return element -> afterStall(test.test(element), site);
    }

    private static <T> T afterStall(T result, int site) {
        Hooks.mayStall(site);
        return result;
    }
}
