package bench.engine.replay;

import module java.base;
import bench.node.jvm.StaticStateLoader;
import bench.program.java.HelperClasses;
import tools.jackson.databind.JsonNode;

/** Distinguishes a script's own classes from JDK and library classes, so that the script's state can be copied. */
record ScriptClasses(ClassLoader scriptLoader) {

    /** Whether the script's source declares this class. Arrays, lambdas, the helper and JSON trees do not count. */
    boolean contains(Class<?> type) {
        boolean isLoadedWithScript =
                scriptLoader instanceof StaticStateLoader loader
                        ? loader.isOwn(type)
                        : type.getClassLoader() == scriptLoader;
        if (!isLoadedWithScript || type.isArray() || type.isHidden()) {
            return false;
        }
        return !HelperClasses.contains(type.getName()) && !JsonNode.class.isAssignableFrom(type);
    }

    /**
     * Whether a value is a map or a collection without any public method of the script's, so that reading it runs none
     * of the script's code. An example is an LRU cache that extends LinkedHashMap.
     */
    boolean isPlainCollection(Object value) {
        if (!(value instanceof Map<?, ?>) && !(value instanceof Collection<?>)) {
            return false;
        }
        return Stream.of(value.getClass().getMethods()).noneMatch(method -> contains(method.getDeclaringClass()));
    }

    /**
     * Returns the name under which a field is copied. Empty for a field that is skipped, because a compiler has added
     * it, or because it has a type of the helper library.
     */
    static Optional<String> nameInCopy(Field field, Object owner) {
        boolean isOfHelper = HelperClasses.contains(field.getType().getName());
        return isOfHelper ? Optional.empty() : Reflection.sourceNameOf(field, owner);
    }
}
