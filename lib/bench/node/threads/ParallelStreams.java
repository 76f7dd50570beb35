package bench.node.threads;

import module java.base;
import bench.node.jvm.rewrite.Operands;
import bench.rules.Rule;

/**
 * Runs a parallel stream on one thread, and not on the JDK's real ones. A JVM may do the same, unless an element waits:
 * another thread would then take the next. A receiver is the first parameter.
 */
public final class ParallelStreams {
    private static final Set<ClassDesc> TYPES =
            Stream.of(BaseStream.class, Stream.class, IntStream.class, LongStream.class, DoubleStream.class)
                    .map(ThreadRedirector::describe)
                    .collect(Collectors.toSet());

    /** These return no stream, and still evaluate none. */
    private static final Set<String> NOT_TERMINAL = Set.of("isParallel", "close", "builder");

    private ParallelStreams() {}

    /** The instructions that come before a terminal operation. Until then, a stream knows that it is parallel. */
    static Optional<Consumer<CodeBuilder>> guard(ClassDesc owner, String name, MethodTypeDesc type) {
        boolean isConcat = name.equals("concat"); // it evaluates its arguments, as their own flags say
        if (!TYPES.contains(owner) || NOT_TERMINAL.contains(name) || TYPES.contains(type.returnType()) && !isConcat) {
            return Optional.empty();
        }
        List<ClassDesc> types = (isConcat ? type : type.insertParameterTypes(0, owner)).parameterList();
        return Optional.of(code -> {
            Operands operands = Operands.take(code, types);
            IntStream.range(0, types.size())
                    .filter(index -> TYPES.contains(types.get(index)))
                    .forEach(index ->
                            operands.load(index)
                                    .invokestatic(
                                            ThreadRedirector.describe(ParallelStreams.class),
                                            "evaluates",
                                            MethodTypeDesc.of(
                                                    ConstantDescs.CD_void,
                                                    ThreadRedirector.describe(BaseStream.class))));
            operands.loadAll();
        });
    }

    public static void evaluates(BaseStream<?, ?> stream) {
        if (ThreadedNode.active() instanceof ThreadedNode node) {
            Fiber fiber = node.scheduler.running();
            if (!isInOne(fiber) && stream.isParallel()) {
                fiber.streamsAroundParallel = OptionalInt.of(CallStack.streams());
            }
        }
        stream.sequential();
    }

    /** Whether the running thread is evaluating a parallel stream. */
    static boolean isInOne(Fiber fiber) {
        if (fiber.streamsAroundParallel.isPresent() && CallStack.streams() <= fiber.streamsAroundParallel.getAsInt()) {
            fiber.streamsAroundParallel = OptionalInt.empty();
        }
        return fiber.streamsAroundParallel.isPresent();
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
