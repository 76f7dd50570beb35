package bench.engine.replay;

import module java.base;

/** Reads the fields of a user's objects by reflection, without calling any of their methods. */
final class Reflection {

    /**
     * Matches the field in which a node of a JSON tree keeps its content, if the program has brought its own copy of
     * Jackson or Gson. It is applied to a text such as {@code com.google.gson.JsonArray#elements}.
     */
    private static final Pattern JSON_CONTENT =
            Pattern.compile(
                    "(jackson\\.databind\\.node\\.\\w+#_(value|children)|gson\\.Json\\w+#(value|elements|members))$");

    /**
     * Matches the prefix that Scala gives to a private field which an inner class uses. In {@code a$Ids$$counter}, the
     * prefix is {@code a$Ids$$}, the name of the field's owner.
     */
    private static final Pattern SCALA_OWNER_PREFIX = Pattern.compile("^.+\\$\\$(?=[^$])");

    // A replay copies a node's state after each line, so both lookups are made only once for each class.

    private static final ClassValue<List<Field>> FIELDS =
            new ClassValue<>() {
                @Override
                protected List<Field> computeValue(Class<?> type) {
                    return findFields(type);
                }
            };

    private static final ClassValue<Optional<Field>> JSON_CONTENT_FIELD =
            new ClassValue<>() {
                @Override
                protected Optional<Field> computeValue(Class<?> type) {
                    return fieldsOf(type).stream().filter(Reflection::isJsonContent).findFirst();
                }
            };

    private Reflection() {}

    /**
     * Returns the readable fields of a class, both static and not, with the inherited ones first. The JDK's classes are
     * closed to reflection, and contribute none.
     */
    static List<Field> fieldsOf(Class<?> type) {
        return FIELDS.get(type);
    }

    private static List<Field> findFields(Class<?> type) {
        if (isOfJdk(type) || type.isInterface()) {
            return List.of();
        }
        List<Field> inherited = fieldsOf(type.getSuperclass());
        Stream<Field> declared =
                Stream.of(type.getDeclaredFields())
                        .filter(field -> !(field.isSynthetic() && isStatic(field)))
                        .filter(Field::trySetAccessible);
        return Stream.concat(inherited.stream(), declared).toList();
    }

    /** Returns the field with the content of a Jackson or Gson tree node, or empty if the class is no such node. */
    static Optional<Field> jsonContentOf(Class<?> type) {
        return JSON_CONTENT_FIELD.get(type);
    }

    private static boolean isJsonContent(Field field) {
        return JSON_CONTENT.matcher(field.getDeclaringClass().getName() + "#" + field.getName()).find();
    }

    /** Returns the value of an instance field, or that of a static field, for which the owner is ignored. */
    static Object valueOf(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * Returns the non-null values that a lambda has captured, directly or through other lambdas. For any other object,
     * returns just that object.
     */
    static Stream<Object> capturedBy(Object value) {
        boolean isLambda = value != null && value.getClass().isHidden() && !isOfJdk(value.getClass());
        if (!isLambda) {
            return Stream.ofNullable(value);
        }
        return fieldsOf(value.getClass()).stream().flatMap(field -> capturedBy(valueOf(field, value)));
    }

    /** Whether a class extends a class of the JDK other than Object and Record, and so may have unreadable fields. */
    static boolean extendsJdkClass(Class<?> type) {
        if (type == null || type == Object.class || type == Record.class) {
            return false;
        }
        return isOfJdk(type) || extendsJdkClass(type.getSuperclass());
    }

    /** Whether any readable instance field of an object can change, or refers to something that can. */
    static boolean hasMutableFields(Object value) {
        for (Field field : fieldsOf(value.getClass())) {
            if (isStatic(field)) {
                continue;
            }
            boolean isConstant = isFinal(field) && valueOf(field, value) instanceof Constable;
            if (!isConstant) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the name that a field has in the source code, or empty if a compiler has added the field.
     *
     * @param owner the object that has the field; ignored if the field is static
     */
    static Optional<String> sourceNameOf(Field field, Object owner) {
        Optional<KotlinCoroutine> coroutine = isStatic(field) ? Optional.empty() : KotlinCoroutine.of(owner.getClass());
        if (coroutine.isPresent()) {
            return coroutine.get().variableIn(field, owner);
        }
        if (field.isSynthetic() || (isStatic(field) && isGeneratedStatic(field))) {
            return Optional.empty();
        }
        String name = field.getName();
        return Optional.of(name.contains("$$") ? SCALA_OWNER_PREFIX.matcher(name).replaceFirst("") : name);
    }

    /**
     * Whether a static field is a compiler's, although it is not marked as synthetic. Either its name or that of its
     * class shows so, as in Kotlin's {@code Body.$serializer}. Or it holds the only instance of a class without
     * instance fields, as {@code Companion} and {@code INSTANCE} do.
     */
    private static boolean isGeneratedStatic(Field field) {
        if (isGeneratedName(field.getName()) || isGeneratedName(field.getDeclaringClass().getSimpleName())) {
            return true;
        }
        Class<?> type = field.getType();
        boolean isOwnOrNested =
                type == field.getDeclaringClass() || type.getDeclaringClass() == field.getDeclaringClass();
        boolean isStateless =
                isOwnOrNested
                        && Modifier.isFinal(type.getModifiers())
                        && !extendsJdkClass(type)
                        && fieldsOf(type).stream().allMatch(Reflection::isStatic);
        return isFinal(field) && isStateless;
    }

    /** Whether a name begins with a dollar sign, which the JVM's languages leave to their compilers. */
    static boolean isGeneratedName(String name) {
        return name.startsWith("$");
    }

    /** Returns the simple name of a class, or for a lambda that of its interface. */
    static String nameOf(Class<?> type) {
        boolean isLambda = type.isHidden() && type.getInterfaces().length > 0;
        return isLambda ? type.getInterfaces()[0].getSimpleName() : type.getSimpleName();
    }

    static boolean isStatic(Field field) {
        return Modifier.isStatic(field.getModifiers());
    }

    static boolean isFinal(Field field) {
        return Modifier.isFinal(field.getModifiers());
    }

    /** The user's classes and their libraries are on the classpath, so only the JDK's are in named modules. */
    private static boolean isOfJdk(Class<?> type) {
        return type.getModule().isNamed();
    }
}
