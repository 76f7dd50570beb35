package bench.node.go;

import module java.base;
import bench.node.threads.stall.ExactStall;

/**
 * Has the last word on the stalls of a Go program, which are otherwise drawn from the seed. It is asked at each step at
 * which a goroutine may stall: before a lock is taken, and while a map is written.
 */
public interface StallDirector {

    /**
     * Returns how long the goroutine stalls at a step, in nanoseconds.
     *
     * @param drawn the step, and the stall that the seed has drawn for it. Its length is 0 if there is none
     */
    long nanosOf(ExactStall drawn);

    /** Keeps the stalls that the seed draws, and reports each of them to the listener. */
    static StallDirector watching(Consumer<ExactStall> listener) {
        return drawn -> {
            if (drawn.nanos() > 0) {
                listener.accept(drawn);
            }
            return drawn.nanos();
        };
    }

    /** Allows only the single stalls among these values of {@code --stall-at}. Empty if they have none. */
    static Optional<StallDirector> of(List<String> values) {
        Map<ExactStall.Step, Long> nanosByStep = ExactStall.nanosByStep(values);
        if (nanosByStep.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(drawn -> nanosByStep.getOrDefault(drawn.step(), 0L));
    }
}
