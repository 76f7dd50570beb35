package bench.engine.replay;

import static bench.engine.replay.Reflection.extendsJdkClass;
import static bench.engine.replay.Reflection.hasMutableFields;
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
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Copies the values of a script's top-level fields into {@link Snapshot}s, within limits on size and depth. It calls no
 * method that the script defines.
 *
 * <p>A value that is too large or cannot be read is an <em>omission</em>, and gets a placeholder.
 */
final class ValueCopier {

    /** The most values that are copied for one top-level field. A collection that would exceed it shows its size. */
    static final int MAX_VALUES = 3_000;

    /** The most levels of nested objects and collections that are copied. */
    static final int MAX_DEPTH = 8;

    /** A longer string is shortened to this many characters. */
    private static final int MAX_TEXT_LENGTH = 1_000;

    /** The order for the elements of an unordered set. It is the same in every run, and puts 9 before 10. */
    private static final Comparator<String> SHORTEST_FIRST =
            Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

    private final ScriptClasses scriptClasses;
    private final Components components;
    private final Runnable onOmission;

    /** The object from which each snapshot was copied. */
    private final Map<Snapshot, Object> origins = new IdentityHashMap<>();

    /** The values of the top-level fields, and the objects that have those fields. */
    private final Set<Object> topLevelObjects = Collections.newSetFromMap(new IdentityHashMap<>());

    /** The objects on the way from the top-level field to the value that is being copied, including that value. */
    private final Set<Object> path = Collections.newSetFromMap(new IdentityHashMap<>());

    /** How many more values may be copied for the current top-level field. It is negative once that is exceeded. */
    private int valuesLeft;

    private int valuesRead;

    ValueCopier(ScriptClasses scriptClasses, Components components, Runnable onOmission) {
        this.scriptClasses = scriptClasses;
        this.components = components;
        this.onOmission = onOmission;
    }

    /** Notes that an object is copied at the top level. Returns false if that was known already. */
    boolean markTopLevel(Object value) {
        return topLevelObjects.add(value);
    }

    /** Copies the value of a top-level field. Each such field has its own limit of {@link #MAX_VALUES}. */
    Snapshot copyTopLevel(Object value) {
        markTopLevel(value);
        valuesLeft = MAX_VALUES;
        Snapshot copy = read(value);
        valuesRead += MAX_VALUES - valuesLeft;
        return copy;
    }

    /** Returns how many values have been read for all top-level fields. */
    int valuesRead() {
        return valuesRead;
    }

    Map<Snapshot, Object> origins() {
        return origins;
    }

    /** Leaves a field out. That is an omission, unless the field is null, a handle, or its value is copied anyway. */
    void skip(Field field, Object owner) {
        Object value = valueOf(field, owner);
        boolean isCopiedElsewhere = topLevelObjects.contains(value) || path.contains(value);
        reportOmissionIf(value != null && !isHandle(field.getType()) && !isCopiedElsewhere);
    }

    /** Adds a field to a map. If its name is taken, as by a field of a superclass, a prime is appended: {@code x'}. */
    static void putUnique(Map<String, Snapshot> fields, String name, Snapshot value) {
        String unique = name;
        while (fields.containsKey(unique)) {
            unique += "'";
        }
        fields.put(unique, value);
    }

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
