package bench.engine.replay;

import static bench.engine.replay.Reflection.extendsJdkClass;
import static bench.engine.replay.Reflection.hasMutableFields;
import static bench.engine.replay.Reflection.isFinal;
import static bench.engine.replay.Reflection.isStatic;
import static bench.engine.replay.Reflection.nameOf;
import static bench.engine.replay.Reflection.valueOf;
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
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Copies the fields of a running script into {@link Snapshot}s, so that a failure trace can show how they changed. It
 * calls no method that the script defines, not even {@code toString}, because that could change what the node does.
 *
 * <p>Copying begins at the <em>roots</em>: the script's instance, and the objects that its handlers have captured.
 * Their fields and the static fields are the <em>top-level fields</em>. The value of each is copied within limits on
 * size and depth.
 *
 * <p>A value that is too large or cannot be read is an <em>omission</em>, and gets a placeholder. The caller is
 * told of omissions, because two equal copies then do not prove that nothing has changed. Objects of the helper
 * library, lib/Maelstrom.java, are never copied. Its <em>handles</em>, such as the node object, hold no data of the
 * script, and do not count as omissions.
 */
public final class SnapshotReader {

    /** The most values that are copied for one top-level field. A collection that would exceed it shows its size. */
    static final int MAX_VALUES = 3_000;

    /** The most levels of nested objects and collections that are copied. */
    static final int MAX_DEPTH = 8;

    /** A longer string is shortened to this many characters. */
    private static final int MAX_TEXT_LENGTH = 1_000;

    /** The order for the elements of an unordered set. It is the same in every run, and puts 9 before 10. */
    private static final Comparator<String> SHORTEST_FIRST =
            Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

    /** The owner of a static field. */
    private static final Object NO_OWNER = null;

    /** The fields of a root are named without their class. */
    private static final String NO_PREFIX = "";

    private final Runnable onOmission;
    private final ScriptClasses scriptClasses;
    private final Components components;

    /** The result: the copy of each top-level field, by its name. */
    private final Map<String, Snapshot> topLevel = new LinkedHashMap<>();

    private final Set<Field> visitedStatics = new HashSet<>();

    /** The object from which each snapshot was copied. */
    private final Map<Snapshot, Object> origins = new IdentityHashMap<>();

    /** The values of the top-level fields, and the objects that have those fields. */
    private final Set<Object> topLevelObjects = Collections.newSetFromMap(new IdentityHashMap<>());

    /** The objects on the way from the top-level field to the value that is being copied, including that value. */
    private final Set<Object> path = Collections.newSetFromMap(new IdentityHashMap<>());

    /** How many more values may be copied for the current top-level field. It is negative once that is exceeded. */
    private int valuesLeft;

    private int valuesRead;

    private SnapshotReader(ClassLoader scriptLoader, Runnable onOmission) {
        this.onOmission = onOmission;
        this.scriptClasses = new ScriptClasses(scriptLoader);
        this.components = new Components(scriptClasses);
    }

    /**
     * Copies the fields of a script, the fields of the objects that its handlers have captured, and the static fields
     * of its initialized classes. A captured local variable is named after its class, because the JVM does not keep the
     * variable's name.
     *
     * @param main       the instance of the script, or its class if the main method is static
     * @param onOmission is called for each value that could change without a change in the copy
     * @param onCopied   is called once, with the number of values that were read
     */
    public static Fields fieldsOf(Object main, Collection<?> handlers, Runnable onOmission, IntConsumer onCopied) {
        ClassLoader scriptLoader = classOf(main).getClassLoader();
        SnapshotReader reader = new SnapshotReader(scriptLoader, onOmission);
        reader.addRoot(main);
        handlers.stream()
                .flatMap(Reflection::capturedBy)
                .filter(value -> !(value instanceof Constable) && !isHandle(value.getClass()))
                .forEach(reader::addRoot);
        if (scriptLoader instanceof StaticStateLoader loader) {
            reader.addStatics(loader);
        }
        onCopied.accept(reader.valuesRead);
        return new Fields(Parts.ofObject(reader.topLevel), reader.origins);
    }

    // ---- finding the top-level fields ----

    /** Adds the fields of a root, unless it was copied already. A root of a library's class is added as a whole. */
    private void addRoot(Object root) {
        boolean isNew = topLevelObjects.add(root) && components.claimRoot(root);
        if (!isNew) {
            return;
        }
        if (HelperClasses.contains(root.getClass().getName())) {
            onOmission.run();
        } else if (scriptClasses.contains(classOf(root))) {
            addFieldsOf(root);
        } else {
            addTopLevel(root.getClass().getSimpleName(), root);
        }
    }

    private void addFieldsOf(Object root) {
        reportOmissionIf(extendsJdkClass(classOf(root)));
        components.measureDepthsFrom(root);

        boolean hasInstance = !(root instanceof Class<?>);
        for (Field field : Reflection.fieldsOf(classOf(root))) {
            if (isStatic(field)) {
                boolean isConstant = isFinal(field) && field.getType().isPrimitive();
                if (!isConstant) {
                    addStaticOnce(field, NO_PREFIX);
                }
            } else if (hasInstance) {
                addField(field, root, NO_PREFIX);
            }
        }
    }

    /** Adds the static fields that no root has, each with the name of its class, as in {@code Ids.counter}. */
    private void addStatics(StaticStateLoader loader) {
        reportOmissionIf(loader.hasLoadedLibrary()); // a library's static fields are not copied
        for (Field field : loader.staticFields()) {
            Object value = valueOf(field, NO_OWNER);
            boolean isLambda = value != null && value.getClass().isHidden();
            if (field.isEnumConstant()) {
                reportOmissionIf(hasMutableFields(value));
            } else if (isLambda) {
                onOmission.run();
            } else {
                addStaticOnce(field, field.getDeclaringClass().getSimpleName() + ".");
            }
        }
    }

    private void addStaticOnce(Field field, String prefix) {
        boolean isNew = visitedStatics.add(field);
        if (isNew) {
            addField(field, NO_OWNER, prefix);
        }
    }

    private void addField(Field field, Object owner, String prefix) {
        Optional<String> name = ScriptClasses.nameInCopy(field, owner);
        if (name.isPresent()) {
            addTopLevel(prefix + name.get(), valueOf(field, owner));
        } else {
            skip(field, owner);
        }
    }

    /** Copies the value of a top-level field. Each such field has its own limit of {@link #MAX_VALUES}. */
    private void addTopLevel(String name, Object value) {
        topLevelObjects.add(value);
        valuesLeft = MAX_VALUES;
        putUnique(topLevel, name, read(value));
        valuesRead += MAX_VALUES - valuesLeft;
    }

    /** Leaves a field out. That is an omission, unless the field is null, a handle, or its value is copied anyway. */
    private void skip(Field field, Object owner) {
        Object value = valueOf(field, owner);
        boolean isCopiedElsewhere = topLevelObjects.contains(value) || path.contains(value);
        reportOmissionIf(value != null && !isHandle(field.getType()) && !isCopiedElsewhere);
    }

    /** Adds a field to a map. If its name is taken, as by a field of a superclass, a prime is appended: {@code x'}. */
    private static void putUnique(Map<String, Snapshot> fields, String name, Snapshot value) {
        String unique = name;
        while (fields.containsKey(unique)) {
            unique += "'";
        }
        fields.put(unique, value);
    }

    /** Returns the class whose fields a root has. The root of a script with a static main method is its class. */
    private static Class<?> classOf(Object root) {
        return root instanceof Class<?> type ? type : root.getClass();
    }

    // ---- copying a value ----

    /** Copies any value, within the limits on size and depth. */
    private Snapshot read(Object value) {
        if (value == null) {
            return new Scalar("null");
        }
        valuesLeft--;
        if (valuesLeft < 0 || path.size() == MAX_DEPTH) {
            return omitted("…");
        }
        if (path.contains(value)) {
            return new Scalar("…"); // a cycle, which omits nothing
        }

        path.add(value);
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
        if (!scriptClasses.contains(value.getClass())) {
            return copyLibraryValue(value);
        }
        if (value instanceof Enum<?> || scriptClasses.isPlainCollection(value)) {
            reportOmissionIf(hasMutableFields(value)); // only its name or its elements are copied
            return copyLibraryValue(value);
        }
        return copyScriptObject(value);
    }

    /** Copies an instance of one of the script's own classes, field by field. */
    private Snapshot copyScriptObject(Object value) {
        // A component is copied only once, under its shortest path; see Components. That rule does not apply to an
        // object inside a collection or a record.
        boolean isReachedByFields = path.stream().allMatch(components::isComponent);
        if (isReachedByFields) {
            boolean isCopiedHere = components.claim(value, path.size());
            if (!isCopiedHere) {
                return omitted("(" + nameOf(value.getClass()) + ")");
            }
        }

        reportOmissionIf(extendsJdkClass(value.getClass()));
        Map<String, Snapshot> fields = new LinkedHashMap<>();
        for (Field field : Reflection.fieldsOf(value.getClass())) {
            if (isStatic(field)) {
                continue;
            }
            Optional<String> name = ScriptClasses.nameInCopy(field, value);
            if (name.isPresent()) {
                putUnique(fields, name.get(), read(valueOf(field, value)));
            } else {
                skip(field, value);
            }
        }
        return Parts.ofObject(fields);
    }

    /** Copies a value of the JDK or a JSON library through its API. An unknown type shows only its class name. */
    private Snapshot copyLibraryValue(Object value) {
        return switch (value) {
            case CharSequence text -> copyText(text);
            case Number _, Boolean _, Character _, UUID _, AtomicBoolean _, Duration _, Instant _ ->
                    new Scalar(value.toString());
            case Enum<?> constant -> new Scalar(constant.name());
            case Optional<?> optional -> read(optional.orElse(null));
            case AtomicReference<?> reference -> read(reference.get());
            case BitSet bits -> copyInOrder(bits.cardinality(), bits.stream().boxed());
            case Set<?> set when !(set instanceof SequencedSet<?>) -> copySorted(set.size(), set.stream());
            case Collection<?> items -> copyInOrder(items.size(), items.stream());
            case Map<?, ?> map -> copyEntries(map.entrySet());
            case JsonNode json when json.isObject() -> copyEntries(json.properties());
            case JsonNode json when json.isArray() -> copyInOrder(json.size(), json.valueStream());
            case JsonNode json when !json.isPojo() -> read(Json.read(json));
            default -> copyByReflection(value);
        };
    }

    private Snapshot copyText(CharSequence text) {
        reportOmissionIf(text.length() > MAX_TEXT_LENGTH);
        return new Scalar('"' + Printable.shortened(text.toString(), MAX_TEXT_LENGTH) + '"');
    }

    /** Copies an array, or a JSON tree of the program's own Jackson or Gson. Anything else shows only its class. */
    private Snapshot copyByReflection(Object value) {
        Optional<Field> jsonContent = Reflection.jsonContentOf(value.getClass());
        if (jsonContent.isPresent()) {
            return read(valueOf(jsonContent.get(), value));
        }
        if (value.getClass().isArray()) {
            int length = Array.getLength(value);
            return copyInOrder(length, IntStream.range(0, length).mapToObj(i -> Array.get(value, i)));
        }

        boolean holdsNoData =
                value.getClass() == Object.class || value instanceof ObjectMapper || isHandle(value.getClass());
        reportOmissionIf(!holdsNoData);
        return new Scalar("(" + nameOf(value.getClass()) + ")");
    }

    private Snapshot copyInOrder(int size, Stream<?> items) {
        return allOrNothing(size, () -> new Items(textsOf(items).toList()));
    }

    private Snapshot copySorted(int size, Stream<?> items) {
        return allOrNothing(size, () -> new Items(textsOf(items).sorted(SHORTEST_FIRST).toList()));
    }

    private Stream<String> textsOf(Stream<?> items) {
        return items.map(item -> read(item).text());
    }

    private Snapshot copyEntries(Set<? extends Map.Entry<?, ?>> entries) {
        return allOrNothing(entries.size(), () -> readEntries(entries));
    }

    private Snapshot readEntries(Set<? extends Map.Entry<?, ?>> entries) {
        Map<String, Snapshot> parts = new LinkedHashMap<>();
        entries.forEach(entry -> parts.put(read(entry.getKey()).text(), read(entry.getValue())));
        reportOmissionIf(parts.size() < entries.size()); // different keys had the same text
        return Parts.ofMap(parts);
    }

    /**
     * Returns the copy of a collection, or only its size if it exceeds the limit on values. Comparing two partial
     * copies would show changes that never happened.
     */
    private Snapshot allOrNothing(int size, Supplier<Snapshot> copier) {
        if (size <= valuesLeft) {
            Snapshot copy = copier.get();
            if (valuesLeft >= 0) { // the elements may have had parts of their own
                return copy;
            }
        }
        return omitted("(" + Nouns.count(size, "item") + ")");
    }

    private Snapshot omitted(String placeholder) {
        onOmission.run();
        return new Scalar(placeholder);
    }

    private void reportOmissionIf(boolean isOmitted) {
        if (isOmitted) {
            onOmission.run();
        }
    }
}
