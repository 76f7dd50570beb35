package bench.engine.replay;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import bench.engine.replay.Snapshot.Items;
import bench.engine.replay.Snapshot.Parts;
import bench.engine.replay.Snapshot.Scalar;
import bench.history.format.Json;
import bench.program.java.HelperClasses;
import tools.jackson.databind.JsonNode;

/** Copies the fields of a script. It calls no method that the script defines, not even {@code toString}. */
public final class SnapshotReader {

    /** For each field of the script. A collection that would exceed it shows only its size. */
    private static final int MAX_VALUES = 3_000;
    private static final int MAX_DEPTH = 8;
    private static final int MAX_TEXT_LENGTH = 1_000;

    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            return type.getModule().isNamed() || type.isInterface() ? List.of()
                    : Stream.concat(get(type.getSuperclass()).stream(), Stream.of(type.getDeclaredFields())
                            .filter(field -> !field.isSynthetic() && (type.isHidden()
                                    || !HelperClasses.contains(field.getType().getName())))
                            .filter(Field::trySetAccessible)).toList();
        }
    };

    private final ClassLoader script;
    private final Runnable onOmission;
    /** The objects on the way from the field to the current value. */
    private final Set<Object> path = Collections.newSetFromMap(new IdentityHashMap<>());
    private int valuesLeft = MAX_VALUES;

    private SnapshotReader(ClassLoader script, Runnable onOmission) {
        this.script = script;
        this.onOmission = onOmission;
    }

    /**
     * The fields of a script, and of the objects that its handlers belong to. A local variable that a handler has
     * captured is named after its class, because the JVM does not keep its name.
     *
     * @param main       the instance of the script, or its class if main is static
     * @param onOmission is called for each value that is too large to copy
     */
    public static Parts fieldsOf(Object main, Collection<?> handlers, Runnable onOmission) {
        ClassLoader script = classOf(main).getClassLoader();
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        Map<String, Snapshot> fields = new LinkedHashMap<>();
        Stream<Object> captured = handlers.stream().flatMap(SnapshotReader::captured);
        for (Object root : Stream.concat(Stream.of(main), captured).toList()) {
            if (!seen.add(root)) {
                continue;
            }
            if (root != main && !new SnapshotReader(script, onOmission).isOfScript(root.getClass())) {
                put(fields, root.getClass().getSimpleName(), new SnapshotReader(script, onOmission).read(root));
                continue;
            }
            for (Field field : FIELDS.get(classOf(root))) {
                boolean isConstant = Modifier.isFinal(field.getModifiers()) && field.getType().isPrimitive();
                if (isStatic(field) ? !isConstant && seen.add(field) : !(root instanceof Class<?>)) {
                    seen.add(valueOf(field, root));
                    put(fields, field.getName(), new SnapshotReader(script, onOmission).read(valueOf(field, root)));
                }
            }
        }
        return new Parts(fields, false);
    }

    private static Class<?> classOf(Object root) {
        return root instanceof Class<?> type ? type : root.getClass();
    }

    private static void put(Map<String, Snapshot> fields, String name, Snapshot value) {
        if (fields.putIfAbsent(name, value) != null) {
            put(fields, name + "'", value);
        }
    }

    /** What a lambda holds that can change, also through other lambdas. */
    private static Stream<Object> captured(Object value) {
        if (value != null && value.getClass().isHidden()) {
            return FIELDS.get(value.getClass()).stream().flatMap(field -> captured(valueOf(field, value)));
        }
        return Stream.ofNullable(value)
                .filter(it -> !(it instanceof Constable) && !HelperClasses.contains(it.getClass().getName()));
    }

    private static Object valueOf(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private Snapshot read(Object value) {
        if (value == null) {
            return new Scalar("null");
        } else if (--valuesLeft < 0 || path.size() == MAX_DEPTH) {
            return omitted("…");
        } else if (!path.add(value)) {
            return new Scalar("…");
        }
        try {
            return isOfScript(value.getClass()) && !(value instanceof Enum<?>) && !inheritsContent(value)
                    ? object(value) : libraryValue(value);
        } catch (RuntimeException | LinkageError e) {
            return omitted("(unreadable)"); // such as a sublist whose list has changed
        } finally {
            path.remove(value);
        }
    }

    private boolean isOfScript(Class<?> type) {
        return type.getClassLoader() == script && !type.isArray() && !type.isHidden()
                && !HelperClasses.contains(type.getName()) && !JsonNode.class.isAssignableFrom(type);
    }

    /** Whether it extends a collection of the JDK, and leaves reading to that, as a cache with a limit does. */
    private boolean inheritsContent(Object value) {
        return (value instanceof Map<?, ?> || value instanceof Collection<?>)
                && Stream.of(value.getClass().getMethods()).noneMatch(method -> isOfScript(method.getDeclaringClass()));
    }

    private Snapshot object(Object value) {
        Map<String, Snapshot> fields = new LinkedHashMap<>();
        FIELDS.get(value.getClass()).stream().filter(field -> !isStatic(field))
                .forEach(field -> fields.put(field.getName(), read(valueOf(field, value))));
        return new Parts(fields, false);
    }

    private Snapshot libraryValue(Object value) {
        return switch (value) {
            case CharSequence text -> new Scalar('"' + Printable.shortened(text.toString(), MAX_TEXT_LENGTH) + '"');
            case Number _, Boolean _, Character _, UUID _, AtomicBoolean _, Duration _, Instant _ ->
                    new Scalar(value.toString());
            case Enum<?> constant -> new Scalar(constant.name());
            case Optional<?> optional -> read(optional.orElse(null));
            case AtomicReference<?> reference -> read(reference.get());
            case BitSet bits -> items(bits.cardinality(), bits.stream().boxed(), false);
            case Collection<?> items -> items(items.size(), items.stream(),
                    items instanceof Set<?> && !(items instanceof SequencedSet<?>));
            case Map<?, ?> map -> entries(map.entrySet());
            case JsonNode json when json.isObject() -> entries(json.properties());
            case JsonNode json when json.isArray() -> items(json.size(), json.valueStream(), false);
            case JsonNode json when !json.isPojo() -> read(Json.read(json));
            case Object array when array.getClass().isArray() -> items(Array.getLength(array),
                    IntStream.range(0, Array.getLength(array)).mapToObj(i -> Array.get(array, i)), false);
            default -> new Scalar("(" + value.getClass().getSimpleName().split("/")[0] + ")");
        };
    }

    private Snapshot items(int size, Stream<?> items, boolean isUnordered) {
        Stream<String> texts = items.map(item -> read(item).text());
        return whole(size, () -> new Items((!isUnordered ? texts
                : texts.sorted(Comparator.comparingInt(String::length).thenComparing(text -> text))).toList()));
    }

    private Snapshot entries(Set<? extends Map.Entry<?, ?>> entries) {
        return whole(entries.size(), () -> {
            Map<String, Snapshot> parts = new LinkedHashMap<>();
            entries.forEach(entry -> parts.put(read(entry.getKey()).text(), read(entry.getValue())));
            return new Parts(parts, true);
        });
    }

    /** A collection is copied completely or not at all, because the difference between two parts would mislead. */
    private Snapshot whole(int size, Supplier<Snapshot> copy) {
        Optional<Snapshot> copied = size > valuesLeft ? Optional.empty() : Optional.of(copy.get());
        return copied.filter(_ -> valuesLeft >= 0).orElseGet(() -> omitted("(" + Nouns.count(size, "item") + ")"));
    }

    private Snapshot omitted(String text) {
        onOmission.run();
        return new Scalar(text);
    }

    private static boolean isStatic(Field field) {
        return Modifier.isStatic(field.getModifiers());
    }
}
