package bench.node.threads.substitute;

import module java.base;
import bench.node.threads.CallStack;
import bench.node.threads.Fiber;
import bench.node.threads.ThreadedNode;
import bench.rules.Rule;

/**
 * Runs a parallel stream on one thread, and not on the JDK's real ones. A JVM may do the same, unless an element waits:
 * another thread would then take the next. A receiver is the first parameter.
 */
public final class ParallelStreams {

    private ParallelStreams() {}

    public static void evaluates(BaseStream<?, ?> stream) {
        if (ThreadedNode.active() instanceof ThreadedNode node) {
            Fiber fiber = node.scheduler.running();
            if (!fiber.isInParallelStream() && stream.isParallel()) {
                fiber.streamsAroundParallel = OptionalInt.of(CallStack.streams());
            }
        }
        stream.sequential();
    }

    public static BaseStream<?, ?> parallel(BaseStream<?, ?> stream) {
        ThreadedNode node = ThreadedNode.current();
        node.hasUsedParallelStream = true;
        if (node.follows(Rule.EXACT_FALLBACK)) {
            return stream.parallel();
        }
        node.scheduler.running().streamsAroundParallel = OptionalInt.of(0); // any stream passes for this one
        return stream;
    }

    public static BaseStream<?, ?> parallelStream(Collection<?> collection) {
        return parallel(collection.stream());
    }

    public static BaseStream<?, ?> stream(Spliterator<?> source, boolean isParallel) {
        return isParallel ? parallel(StreamSupport.stream(source, false)) : StreamSupport.stream(source, false);
    }

    public static BaseStream<?, ?> stream(Supplier<Spliterator<Object>> source, int traits, boolean isParallel) {
        Stream<Object> stream = StreamSupport.stream(source, traits, false);
        return isParallel ? parallel(stream) : stream;
    }
}
