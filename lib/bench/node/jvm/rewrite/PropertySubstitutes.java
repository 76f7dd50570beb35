package bench.node.jvm.rewrite;

import module java.base;

/**
 * Substitutes for the JDK's methods that read and write system properties. They use the properties of the current
 * {@link Machine}, so each in-process node has its own, as a separate process would.
 */
public final class PropertySubstitutes {

    private PropertySubstitutes() {}

    @Replaces(System.class)
    public static Properties getProperties() {
        return Machine.current().properties();
    }

    @Replaces(System.class)
    public static String getProperty(String key) {
        return getProperties().getProperty(checked(key));
    }

    @Replaces(System.class)
    public static String getProperty(String key, String defaultValue) {
        return getProperties().getProperty(checked(key), defaultValue);
    }

    @Replaces(System.class)
    public static String setProperty(String key, String value) {
        return (String) getProperties().setProperty(checked(key), value);
    }

    @Replaces(System.class)
    public static String clearProperty(String key) {
        return (String) getProperties().remove(checked(key));
    }

    @Replaces(Boolean.class)
    public static boolean getBoolean(String key) {
        return decode(key, Boolean::valueOf, false);
    }

    @Replaces(Integer.class)
    public static Integer getInteger(String key) {
        return decode(key, Integer::decode, null);
    }

    @Replaces(Integer.class)
    public static Integer getInteger(String key, int defaultValue) {
        return decode(key, Integer::decode, defaultValue);
    }

    @Replaces(Integer.class)
    public static Integer getInteger(String key, Integer defaultValue) {
        return decode(key, Integer::decode, defaultValue);
    }

    @Replaces(Long.class)
    public static Long getLong(String key) {
        return decode(key, Long::decode, null);
    }

    @Replaces(Long.class)
    public static Long getLong(String key, long defaultValue) {
        return decode(key, Long::decode, defaultValue);
    }

    @Replaces(Long.class)
    public static Long getLong(String key, Long defaultValue) {
        return decode(key, Long::decode, defaultValue);
    }

    /** Returns the decoded value of a property, or the default if the property is missing or malformed. */
    private static <T> T decode(String key, Function<String, T> decoder, T defaultValue) {
        String value = key == null ? null : getProperties().getProperty(key);
        if (value == null) {
            return defaultValue;
        }
        try {
            return decoder.apply(value);
        } catch (NumberFormatException e) {
            return defaultValue; // as the JDK specifies
        }
    }

    /** Returns the key, but rejects a null or empty one as {@code System.getProperty} does. */
    private static String checked(String key) {
        if (key.isEmpty()) {
            throw new IllegalArgumentException("the key is empty");
        }
        return key;
    }
}
