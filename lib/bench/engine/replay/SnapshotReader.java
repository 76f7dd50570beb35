package bench.engine.replay;

import static bench.program.java.HelperInternals.isHandle;

import module java.base;
import bench.base.text.Nouns;
import bench.base.text.Printable;
import bench.engine.replay.Snapshot.Items;
import bench.engine.replay.Snapshot.Parts;
import bench.engine.replay.Snapshot.Scalar;
import bench.history.format.Json;
import bench.node.jvm.StaticStateLoader;
import bench.program.java.HelperClasses;
import bench.program.java.HelperInternals;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Copies the fields of a script. It calls no method that the script defines, not even {@code toString}. */
public final class SnapshotReader {

    /** For each field of the script. A collection that would exceed it shows only its size. */
    private static final int MAX_VALUES = 3_000;

    private static final int MAX_DEPTH = 8;
    private static final int MAX_TEXT_LENGTH = 1_000;

    /** They are copied after each line, and a storm of calls leaves thousands waiting. */
    private static final int MAX_ALARMS = 500;

    /** Where a node of a JSON tree has its content, if the program has brought its own Jackson or Gson. */
    private static final Pattern JSON_CONTENT =
            Pattern.compile(
                    "(jackson\\.databind\\.node\\.\\w+#_(value|children)|gson\\.Json\\w+#(value|elements|members))$");

    private static final ClassValue<List<Field>> FIELDS =
            new ClassValue<>() {
                @Override
                protected List<Field> computeValue(Class<?> type) {
                    return type.getModule().isNamed() || type.isInterface()
                            ? List.of()
                            : Stream.concat(
                                            get(type.getSuperclass()).stream(),
                                            Stream.of(type.getDeclaredFields())
                                                    .filter(field -> !(field.isSynthetic() && isStatic(field)))
                                                    .filter(Field::trySetAccessible))
                                    .toList();
                }
            };

    /** By class, the field that matches {@link #JSON_CONTENT}. Matching takes too long to repeat it for each copy. */
    private static final ClassValue<Optional<Field>> JSON_CONTENT_FIELD =
            new ClassValue<>() {
                @Override
                protected Optional<Field> computeValue(Class<?> type) {
                    return FIELDS.get(type).stream()
                            .filter(field ->
                                    JSON_CONTENT
                                            .matcher(field.getDeclaringClass().getName() + "#" + field.getName())
                                            .find())
                            .findFirst();
                }
            };

    /** Scala prefixes a private field that an inner class uses with the name of its owner: {@code a$Ids$$counter}. */
    private static final Pattern OWNER_PREFIX = Pattern.compile("^.+\\$\\$(?=[^$])");

    private final ClassLoader script;
    private final Runnable onOmission;

    /** The objects that are copied under a name of their own. */
    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());

    /** The script's objects that are copied as a root or as the value of a field. Several fields may refer to one. */
    private final Set<Object> components = Collections.newSetFromMap(new IdentityHashMap<>());

    /** For each component, the fewest fields that lead to it from a root. */
    private final Map<Object, Integer> depths = new IdentityHashMap<>();

    private final Map<Snapshot, Object> origins = new IdentityHashMap<>();
    private final Set<Field> seenStatics = new HashSet<>();
    private final Map<String, Snapshot> named = new LinkedHashMap<>();

    /** The objects on the way from the field to the current value. */
    private final Set<Object> path = Collections.newSetFromMap(new IdentityHashMap<>());

    private int valuesLeft;
    private int valuesRead;

    private SnapshotReader(ClassLoader script, Runnable onOmission) {
        this.script = script;
        this.onOmission = onOmission;
    }

    /**
     * The fields of a script, of the objects that its handlers belong to, and the static ones of its initialized
     * classes. A local variable that a handler has captured is named after its class, because the JVM does not keep
     * its name.
     *
     * @param main       the instance of the script, or its class if main is static
     * @param onOmission is called for each value that could change without a change of the copy
     * @param onCopied   gets the number of values that were read
     */
    public static Fields fieldsOf(Object main, Collection<?> handlers, Runnable onOmission, IntConsumer onCopied) {
        SnapshotReader reader = new SnapshotReader(classOf(main).getClassLoader(), onOmission);
        reader.addRoot(main);
        handlers.stream()
                .flatMap(SnapshotReader::captured)
                .filter(value -> !(value instanceof Constable) && !isHandle(value.getClass()))
                .forEach(reader::addRoot);
        if (reader.script instanceof StaticStateLoader loader) {
            reader.addStatics(loader);
        }
        onCopied.accept(reader.valuesRead);
        return new Fields(new Parts(reader.named, false), reader.origins);
    }

    private void addRoot(Object root) {
        if (!seen.add(root) || !components.add(root)) {
            return;
        }
        if (HelperClasses.contains(root.getClass().getName())) {
            onOmission.run();
            return;
        }
        if (!isOfScript(classOf(root))) {
            add(root.getClass().getSimpleName(), root);
            return;
        }
        omitIf(extendsLibrary(classOf(root)));
        measureDepths(root);
        for (Field field : FIELDS.get(classOf(root))) {
            boolean isConstant = Modifier.isFinal(field.getModifiers()) && field.getType().isPrimitive();
            boolean isNew = isStatic(field) ? !isConstant && seenStatics.add(field) : !(root instanceof Class<?>);
            if (isNew && admit(field, root)) {
                add(nameOf(field), valueOf(field, root));
            }
        }
    }

    /** Searches breadth first, so that a component is copied under its shortest name. */
    private void measureDepths(Object root) {
        List<Object> level = List.of(root);
        for (int depth = 1; depth <= MAX_DEPTH && !level.isEmpty() && level.size() <= MAX_VALUES; depth++) {
            List<Object> next = new ArrayList<>();
            for (Object part : level.stream().flatMap(SnapshotReader::partsOf).toList()) {
                if (isComponent(part) && !inheritsContent(part) && depths.putIfAbsent(part, depth) == null) {
                    next.add(part);
                }
            }
            level = next;
        }
    }

    private static Stream<Object> partsOf(Object owner) {
        return FIELDS.get(owner.getClass()).stream()
                .filter(field -> !isStatic(field) && isCopied(field))
                .map(field -> valueOf(field, owner))
                .filter(Objects::nonNull);
    }

    private boolean isComponent(Object value) {
        return isOfScript(value.getClass()) && !(value instanceof Record) && !(value instanceof Enum<?>);
    }

    private void addStatics(StaticStateLoader loader) {
        omitIf(loader.hasLoadedLibrary());
        for (Field field : loader.staticFields()) {
            if (field.isEnumConstant()) {
                omitIf(hasVariables(valueOf(field, null)));
            } else if (valueOf(field, null) instanceof Object lambda && lambda.getClass().isHidden()) {
                onOmission.run();
            } else if (seenStatics.add(field) && admit(field, null)) {
                add(field.getDeclaringClass().getSimpleName() + "." + nameOf(field), valueOf(field, null));
            }
        }
    }

    private void add(String name, Object value) {
        seen.add(value);
        valuesLeft = MAX_VALUES;
        put(named, name, read(value));
        valuesRead += MAX_VALUES - valuesLeft;
    }

    /** A field that the compiler has added, or that has a type of the helper, is omitted. */
    private static boolean isCopied(Field field) {
        return !field.isSynthetic() && !HelperClasses.contains(field.getType().getName());
    }

    /** Whether to copy a field. If not, it reports the omission. */
    private boolean admit(Field field, Object owner) {
        if (isCopied(field)) {
            return true;
        }
        Object value = valueOf(field, owner);
        omitIf(value != null && !isHandle(field.getType()) && !seen.contains(value) && !path.contains(value));
        return false;
    }

    /** Whether it inherits fields of the JDK, which are closed to reflection. */
    private static boolean extendsLibrary(Class<?> type) {
        return type != null
                && type != Object.class
                && type != Record.class
                && (type.getModule().isNamed() || extendsLibrary(type.getSuperclass()));
    }

    /** Whether the script has given an object fields that can change. */
    private static boolean hasVariables(Object value) {
        return FIELDS.get(value.getClass()).stream()
                .filter(field -> !isStatic(field))
                .anyMatch(field ->
                        !Modifier.isFinal(field.getModifiers()) || !(valueOf(field, value) instanceof Constable));
    }

    /**
     * The handlers of a script, and its helper's alarms, of which each timer and each wait has one. What these tasks
     * hold for themselves is not copied, but it changes only if one of them begins, goes on or ends, and then this set
     * changes, too. It compares by identity, and is empty if the helper does not show its alarms, or has too many.
     */
    static Set<Object> tasksOf(Collection<?> handlers) {
        Set<Object> tasks = Collections.newSetFromMap(new IdentityHashMap<>());
        Optional<Collection<?>> alarms =
                handlers.stream()
                        .limit(1)
                        .flatMap(SnapshotReader::captured)
                        .filter(value -> isHandle(value.getClass()))
                        .flatMap(handle -> HelperInternals.alarmsOf(handle).stream())
                        .findFirst();
        if (alarms.isPresent() && alarms.get().size() <= MAX_ALARMS) {
            tasks.addAll(handlers);
            tasks.addAll(alarms.get());
        }
        return tasks;
    }

    private static Class<?> classOf(Object root) {
        return root instanceof Class<?> type ? type : root.getClass();
    }

    private static void put(Map<String, Snapshot> fields, String name, Snapshot value) {
        if (fields.putIfAbsent(name, value) != null) {
            put(fields, name + "'", value);
        }
    }

    /** What a lambda holds, also through other lambdas. */
    private static Stream<Object> captured(Object value) {
        if (value != null && value.getClass().isHidden() && !value.getClass().getModule().isNamed()) {
            return FIELDS.get(value.getClass()).stream().flatMap(field -> captured(valueOf(field, value)));
        }
        return Stream.ofNullable(value);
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
            Snapshot copy = copy(value);
            if (!(value instanceof Constable)) {
                origins.put(copy, value);
            }
            return copy;
        } catch (RuntimeException | LinkageError e) {
            return omitted("(unreadable)"); // such as a sublist whose list has changed
        } finally {
            path.remove(value);
        }
    }

    private Snapshot copy(Object value) {
        if (isOfScript(value.getClass())) {
            if (!(value instanceof Enum<?>) && !inheritsContent(value)) {
                return object(value);
            }
            omitIf(hasVariables(value));
        }
        return libraryValue(value);
    }

    private boolean isOfScript(Class<?> type) {
        boolean isOwn = script instanceof StaticStateLoader own ? own.isOwn(type) : type.getClassLoader() == script;
        return isOwn
                && !type.isArray()
                && !type.isHidden()
                && !HelperClasses.contains(type.getName())
                && !JsonNode.class.isAssignableFrom(type);
    }

    /** Whether it extends a collection of the JDK, and leaves reading to that, as a cache with a limit does. */
    private boolean inheritsContent(Object value) {
        return (value instanceof Map<?, ?> || value instanceof Collection<?>)
                && Stream.of(value.getClass().getMethods()).noneMatch(method -> isOfScript(method.getDeclaringClass()));
    }

    private Snapshot object(Object value) {
        boolean hasShorterName = path.size() > depths.getOrDefault(value, MAX_DEPTH);
        if (path.stream().allMatch(this::isComponent) && (hasShorterName || !components.add(value))) {
            return omitted("(" + nameOf(value.getClass()) + ")");
        }
        Map<String, Snapshot> fields = new LinkedHashMap<>();
        omitIf(extendsLibrary(value.getClass()));
        FIELDS.get(value.getClass()).stream()
                .filter(field -> !isStatic(field) && admit(field, value))
                .forEach(field -> put(fields, nameOf(field), read(valueOf(field, value))));
        return new Parts(fields, false);
    }

    private Snapshot libraryValue(Object value) {
        return switch (value) {
            case CharSequence text -> {
                omitIf(text.length() > MAX_TEXT_LENGTH);
                yield new Scalar('"' + Printable.shortened(text.toString(), MAX_TEXT_LENGTH) + '"');
            }
            case Number _, Boolean _, Character _, UUID _, AtomicBoolean _, Duration _, Instant _ ->
                    new Scalar(value.toString());
            case Enum<?> constant -> new Scalar(constant.name());
            case Optional<?> optional -> read(optional.orElse(null));
            case AtomicReference<?> reference -> read(reference.get());
            case BitSet bits -> items(bits.cardinality(), bits.stream().boxed(), false);
            case Collection<?> items ->
                    items(items.size(), items.stream(), items instanceof Set<?> && !(items instanceof SequencedSet<?>));
            case Map<?, ?> map -> entries(map.entrySet());
            case JsonNode json when json.isObject() -> entries(json.properties());
            case JsonNode json when json.isArray() -> items(json.size(), json.valueStream(), false);
            case JsonNode json when !json.isPojo() -> read(Json.read(json));
            case Object json when jsonContent(json).orElse(null) instanceof Field field -> read(valueOf(field, json));
            case Object array when array.getClass().isArray() ->
                    items(
                            Array.getLength(array),
                            IntStream.range(0, Array.getLength(array)).mapToObj(i -> Array.get(array, i)),
                            false);
            default -> {
                omitIf(!holdsNoData(value));
                yield new Scalar("(" + nameOf(value.getClass()) + ")");
            }
        };
    }

    private static Optional<Field> jsonContent(Object value) {
        return JSON_CONTENT_FIELD.get(value.getClass());
    }

    /** The name that a field has in the source. */
    private static String nameOf(Field field) {
        String name = field.getName();
        return name.contains("$$") ? OWNER_PREFIX.matcher(name).replaceFirst("") : name;
    }

    /** A lambda is named after its interface. */
    private static String nameOf(Class<?> type) {
        return (type.isHidden() && type.getInterfaces().length > 0 ? type.getInterfaces()[0] : type).getSimpleName();
    }

    private static boolean holdsNoData(Object value) {
        return value.getClass() == Object.class || value instanceof ObjectMapper || isHandle(value.getClass());
    }

    private Snapshot items(int size, Stream<?> items, boolean isUnordered) {
        Stream<String> texts = items.map(item -> read(item).text());
        return whole(
                size,
                () ->
                        new Items(
                                (!isUnordered
                                                ? texts
                                                : texts.sorted(
                                                        Comparator.comparingInt(String::length)
                                                                .thenComparing(text -> text)))
                                        .toList()));
    }

    private Snapshot entries(Set<? extends Map.Entry<?, ?>> entries) {
        return whole(
                entries.size(),
                () -> {
                    Map<String, Snapshot> parts = new LinkedHashMap<>();
                    entries.forEach(entry -> parts.put(read(entry.getKey()).text(), read(entry.getValue())));
                    omitIf(parts.size() < entries.size()); // different keys have the same text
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

    private void omitIf(boolean isUnread) {
        if (isUnread) {
            onOmission.run();
        }
    }

    private static boolean isStatic(Field field) {
        return Modifier.isStatic(field.getModifiers());
    }
}
