package bench.testkit;

import module java.base;

/** Finds the fields of a class that reflection may read. It caches them, because invariants are checked very often. */
final class AccessibleFields {

    private static final ClassValue<Map<String, Field>> FIELDS =
            new ClassValue<>() {
                @Override
                protected Map<String, Field> computeValue(Class<?> type) {
                    return find(type);
                }
            };

    private AccessibleFields() {}

    /** Returns the accessible fields of a class by name, including the inherited ones. */
    static Map<String, Field> of(Class<?> type) {
        return FIELDS.get(type);
    }

    private static Map<String, Field> find(Class<?> type) {
        Map<String, Field> inherited = type == Object.class ? Map.of() : FIELDS.get(type.getSuperclass());
        Map<String, Field> fields = new HashMap<>(inherited);
        for (Field field : type.getDeclaredFields()) {
            if (field.isSynthetic()) {
                continue;
            }
            boolean isAccessible = field.trySetAccessible();
            if (isAccessible) {
                fields.put(field.getName(), field);
            }
        }
        return fields;
    }
}
