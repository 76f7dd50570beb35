package bench.node.threads.substitute;

import module java.base;

/**
 * Wraps a function that the program gives to a collection or a stream, so that the thread may stall after each element.
 *
 * <p>In {@code list.forEach(result::add)}, both the loop and the callback are code of the JDK, which has no places for
 * a stall. Without the wrapper, no other thread could ever change the list in the middle of that loop.
 *
 * <p>Each method is named after the functional interface that it wraps, which is how rewritten code finds it. The
 * parameter {@code site} identifies the place of the stall.
 */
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

    public static <T> Predicate<T> ofPredicate(Predicate<T> predicate, int site) {
        Objects.requireNonNull(predicate); // fail at once, as the JDK would, even if there are no elements
        return element -> afterStall(predicate.test(element), site);
    }

    /** Lets the thread stall, and then returns the result of its callback. */
    private static <T> T afterStall(T result, int site) {
        Hooks.mayStall(site);
        return result;
    }
}
