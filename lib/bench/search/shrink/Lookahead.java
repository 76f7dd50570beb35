package bench.search.shrink;

import module java.base;
import bench.run.TestOptions;

/**
 * Lets a search announce the candidates that it will try next, so that idle cores can run them already. The search
 * still takes the results one at a time and in its own order, so the number of cores does not change what it finds.
 *
 * @param distance how many candidates are announced beyond the one that the search is about to try
 * @param announce starts the run of a candidate
 */
public record Lookahead(int distance, Consumer<TestOptions> announce) {

    public static final Lookahead NONE = new Lookahead(0, _ -> {});

    /** Returns a lookahead that does not announce the candidates which the search is going to skip. */
    Lookahead only(Predicate<TestOptions> willBeTried) {
        Consumer<TestOptions> announceIfTried =
                candidate -> {
                    if (willBeTried.test(candidate)) {
                        announce.accept(candidate);
                    }
                };
        return new Lookahead(distance, announceIfTried);
    }

    /** Returns the same candidates. By the time that one of them is taken, the next few have been announced. */
    Stream<TestOptions> over(Stream<TestOptions> candidates) {
        return over(candidates, Function.identity());
    }

    /** Works like {@link #over(Stream)}, for elements from which the search makes its candidates. */
    <T> Stream<T> over(Stream<T> elements, Function<T, TestOptions> candidateOf) {
        if (distance == 0) {
            return elements;
        }
        Gatherer.Integrator<Queue<T>, T, T> announceAndDelay =
                (announced, element, downstream) -> {
                    announce.accept(candidateOf.apply(element));
                    announced.add(element);
                    return announced.size() <= distance || downstream.push(announced.remove());
                };
        return elements.gather(Gatherer.ofSequential(ArrayDeque::new, announceAndDelay, Lookahead::passOnRest));
    }

    private static <T> void passOnRest(Queue<T> announced, Gatherer.Downstream<? super T> downstream) {
        while (!announced.isEmpty() && !downstream.isRejecting()) {
            downstream.push(announced.remove());
        }
    }
}
