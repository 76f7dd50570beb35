package bench.engine.replay;

import module java.base;
import java.lang.classfile.Annotation;
import java.lang.classfile.Attributes;

/**
 * The names of the local variables of a suspending function in Kotlin.
 *
 * <p>The compiler turns such a function into a class. Whenever the function suspends, it saves its variables in fields
 * such as {@code L$4}, and the number of that suspension point in the field {@code label}. One field may hold different
 * variables at different points. The class's annotation {@code DebugMetadata} says which.
 *
 * @param label the field with the number of the latest suspension point. These count from 1
 */
record KotlinCoroutine(Field label, Map<Slot, String> variables) {

    private static final String METADATA = "Lkotlin/coroutines/jvm/internal/DebugMetadata;";

    private static final ClassValue<Optional<KotlinCoroutine>> BY_CLASS =
            new ClassValue<>() {
                @Override
                protected Optional<KotlinCoroutine> computeValue(Class<?> type) {
                    return read(type);
                }
            };

    /** A field at one suspension point. */
    private record Slot(int label, String field) {}

    /** Returns the variables of a class, or empty unless Kotlin has made that class of a suspending function. */
    static Optional<KotlinCoroutine> of(Class<?> type) {
        return BY_CLASS.get(type);
    }

    /**
     * Returns the name of the variable that a field currently holds. Empty for the compiler's own fields and variables,
     * and for null, which the compiler saves in place of a variable that the function has no more use for.
     */
    Optional<String> variableIn(Field field, Object coroutine) {
        String name = variables.get(new Slot((int) Reflection.valueOf(label, coroutine), field.getName()));
        if (name == null || Reflection.isGeneratedName(name) || Reflection.valueOf(field, coroutine) == null) {
            return Optional.empty();
        }
        return Optional.of(name);
    }

    private static Optional<KotlinCoroutine> read(Class<?> type) {
        for (Field field : Reflection.fieldsOf(type)) {
            if (field.getName().equals("label") && field.getType() == int.class) {
                return findMetadata(type).map(metadata -> new KotlinCoroutine(field, variablesIn(metadata)));
            }
        }
        return Optional.empty();
    }

    /** Reads the annotation from the class file. Reflection would load classes into the node, and might change it. */
    private static Optional<Annotation> findMetadata(Class<?> type) {
        try (InputStream in = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            if (in == null) {
                return Optional.empty(); // the class was generated while the node ran
            }
            return ClassFile.of()
                    .parse(in.readAllBytes())
                    .findAttribute(Attributes.runtimeVisibleAnnotations())
                    .stream()
                    .flatMap(attribute -> attribute.annotations().stream())
                    .filter(annotation -> annotation.className().equalsString(METADATA))
                    .findFirst();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Joins the annotation's three parallel arrays: the suspension points from 0, the fields, and the variables. */
    private static Map<Slot, String> variablesIn(Annotation metadata) {
        List<AnnotationValue> points = arrayOf(metadata, "i");
        List<AnnotationValue> fields = arrayOf(metadata, "s");
        List<AnnotationValue> names = arrayOf(metadata, "n");

        Map<Slot, String> variables = new HashMap<>();
        for (int i = 0; i < points.size(); i++) {
            int label = ((AnnotationValue.OfInt) points.get(i)).intValue() + 1;
            variables.put(new Slot(label, textOf(fields.get(i))), textOf(names.get(i)));
        }
        return variables;
    }

    private static List<AnnotationValue> arrayOf(Annotation annotation, String name) {
        for (AnnotationElement element : annotation.elements()) {
            if (element.name().equalsString(name) && element.value() instanceof AnnotationValue.OfArray array) {
                return array.values();
            }
        }
        return List.of();
    }

    private static String textOf(AnnotationValue value) {
        return ((AnnotationValue.OfString) value).stringValue();
    }
}
