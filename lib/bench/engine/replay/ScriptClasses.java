package bench.engine.replay;

import module java.base;
import bench.node.jvm.StaticStateLoader;
import bench.program.java.HelperClasses;
import tools.jackson.databind.JsonNode;

/** Tells the classes that a script declares from those of the JDK and of libraries, for copying the script's state. */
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

    /** Whether a field is copied. Those that the compiler has added are not, nor those of a type of the helper. */
    static boolean isCopyable(Field field) {
        return !field.isSynthetic() && !HelperClasses.contains(field.getType().getName());
    }
}
