import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import module java.base;
import bench.node.jvm.rewrite.CollectionSubstitutes;
import bench.node.jvm.rewrite.NodeLocalRandom;
import bench.node.jvm.rewrite.PropertySubstitutes;
import bench.node.jvm.rewrite.RandomSubstitutes;
import bench.node.jvm.rewrite.Replaces;
import bench.node.jvm.rewrite.TimeSubstitutes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each substitute for a method of the JDK is called like the original, and must keep its contract. */
class SubstitutesTest {

    private static final Map<Class<?>, List<Object>> SAMPLES =
            Map.ofEntries(
                    Map.entry(long.class, List.of(-1L, 1L)),
                    Map.entry(int.class, List.of(-1, 4)),
                    Map.entry(String.class, List.of("SHA1PRNG", "SUN", "L32X64MixRandom", "java.home", "")),
                    Map.entry(Object[].class, List.of(new Object[] {1, 2, 3, 4}, new Object[] {1, 2, 1, 2})),
                    Map.entry(
                            Map.Entry[].class,
                            List.of((Object) new Map.Entry<?, ?>[] {Map.entry(1, 2), Map.entry(3, 4)})),
                    Map.entry(Collection.class, List.of(List.of(1, 2, 2), List.of(1), Arrays.asList(1, null))),
                    Map.entry(List.class, List.of(List.of(1, 2), Arrays.asList(1, 2))),
                    Map.entry(Map.class, List.of(Map.of(1, 2, 3, 4), Collections.singletonMap(1, null))),
                    Map.entry(Function.class, List.of(Function.identity(), (Function<?, ?>) _ -> 0)),
                    Map.entry(BinaryOperator.class, List.of((BinaryOperator<Object>) (first, _) -> first)),
                    Map.entry(Duration.class, List.of(Duration.ofMillis(-1), Duration.ofMillis(1))),
                    Map.entry(ZoneId.class, List.of(ZoneOffset.ofHours(2))),
                    Map.entry(TimeZone.class, List.of(TimeZone.getTimeZone("GMT+2"))),
                    Map.entry(Locale.class, List.of(Locale.FRANCE)),
                    Map.entry(TimeUnit.class, List.of(TimeUnit.MILLISECONDS)),
                    Map.entry(Thread.class, List.of(Thread.currentThread())),
                    Map.entry(RandomGeneratorFactory.class, List.of(RandomGeneratorFactory.of("Random"))));

    /** Without what only a later JDK has, and without changes of this JVM's properties. */
    static Stream<Method> substitutes() {
        return Stream.of(
                        CollectionSubstitutes.class,
                        CollectionSubstitutes.Maps.class,
                        RandomSubstitutes.class,
                        TimeSubstitutes.class,
                        PropertySubstitutes.class)
                .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                .filter(method -> method.isAnnotationPresent(Replaces.class))
                .filter(method -> !method.getName().matches("(set|clear)Propert.*"))
                .filter(method -> Runtime.version().feature() > 25 || !method.getName().equals("ofEpochMillis"));
    }

    @ParameterizedTest
    @MethodSource("substitutes")
    void behavesLikeTheOriginal(Method substitute) throws ReflectiveOperationException {
        Stream<List<Object>> calls = Stream.of(List.of());
        for (Class<?> type : substitute.getParameterTypes()) {
            calls =
                    calls.flatMap(first ->
                            SAMPLES.getOrDefault(type, Collections.singletonList(null)).stream()
                                    .map(next -> Stream.concat(first.stream(), Stream.of(next)).toList()));
        }
        MethodHandle original = original(substitute).asFixedArity();
        MethodHandle ours = MethodHandles.publicLookup().unreflect(substitute).asFixedArity();
        calls.forEach(arguments ->
                assertEquals(
                        attempt(() -> contract(original.invokeWithArguments(arguments))),
                        attempt(() -> contract(ours.invokeWithArguments(arguments))),
                        arguments::toString));
    }

    @Test
    void theGeneratorOfAThreadCannotBeSeeded() {
        assertThrows(UnsupportedOperationException.class, () -> ThreadLocalRandom.current().setSeed(1));
        assertThrows(UnsupportedOperationException.class, () -> NodeLocalRandom.current().setSeed(1));
        assertEquals(contract(ThreadLocalRandom.current()), contract(NodeLocalRandom.current()));
    }

    private static MethodHandle original(Method substitute) throws ReflectiveOperationException {
        Class<?> owner = substitute.getAnnotation(Replaces.class).value()[0];
        MethodType type = MethodType.methodType(substitute.getReturnType(), substitute.getParameterTypes());
        if (substitute.isVarArgs()) {
            return MethodHandles.lookup()
                    .findStatic(owner, "of", MethodType.genericMethodType(4).changeReturnType(owner))
                    .asSpreader(Object[].class, 4);
        }
        try {
            return MethodHandles.lookup().findStatic(owner, substitute.getName(), type);
        } catch (NoSuchMethodException e) {
            return MethodHandles.lookup().findVirtual(owner, substitute.getName(), type.dropParameterTypes(0, 1));
        }
    }

    /** What the JDK promises about a result, which excludes the time and random numbers. */
    @SuppressWarnings("unchecked")
    private static Object contract(Object result) {
        return switch (result) {
            case Properties properties -> properties;
            case Collector<?, ?, ?> collector -> contract(Stream.of(1, 2).collect((Collector<Object, ?, ?>) collector));
            case Set<?> set ->
                    List.of(
                            set,
                            set.hashCode(),
                            copy(set),
                            attempt(() -> set.remove(9)),
                            attempt(() -> set.contains(null)));
            case Map<?, ?> map ->
                    List.of(
                            map,
                            map.hashCode(),
                            copy(map),
                            attempt(() -> map.remove(9)),
                            attempt(() -> map.get(null)),
                            attempt(() -> map.containsValue(null)),
                            attempt(() -> map.entrySet().iterator().next().setValue(null)));
            case InstantSource source ->
                    List.of(copy(source).equals(source), source instanceof Clock clock ? clock.getZone() : "");
            case Calendar calendar -> List.of(copy(calendar).equals(calendar), calendar.getTimeZone());
            case SecureRandom random -> List.of(copy(random) instanceof Random, random.getAlgorithm());
            case RandomGenerator random -> List.of(copy(random) instanceof Random, attempt(() -> random.nextInt(0)));
            case UUID id -> List.of(id.version(), id.variant());
            case byte[] bytes -> bytes.length;
            case Number number -> number.getClass();
            case null, default -> String.valueOf(result);
        };
    }

    private static Object copy(Object value) {
        return attempt(() -> {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            new ObjectOutputStream(bytes).writeObject(value);
            return new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject();
        });
    }

    /** The result, or the class of the exception. */
    private static Object attempt(ScopedValue.CallableOp<?, Throwable> action) {
        try {
            return Objects.requireNonNullElse(action.call(), "null");
        } catch (Throwable e) {
            return e.getClass();
        }
    }
}
