package bench.node.jvm.rewrite;

import module java.base;

/** The JDK's system properties, on the current {@link Machine}. */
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
    public static String getProperty(String key, String otherwise) {
        return getProperties().getProperty(checked(key), otherwise);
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
    public static Integer getInteger(String key, int otherwise) {
        return decode(key, Integer::decode, otherwise);
    }

    @Replaces(Integer.class)
    public static Integer getInteger(String key, Integer otherwise) {
        return decode(key, Integer::decode, otherwise);
    }

    @Replaces(Long.class)
    public static Long getLong(String key) {
        return decode(key, Long::decode, null);
    }

    @Replaces(Long.class)
    public static Long getLong(String key, long otherwise) {
        return decode(key, Long::decode, otherwise);
    }

    @Replaces(Long.class)
    public static Long getLong(String key, Long otherwise) {
        return decode(key, Long::decode, otherwise);
    }

    private static <T> T decode(String key, Function<String, T> decoder, T otherwise) {
        String value = key == null ? null : getProperties().getProperty(key);
        try {
            return value == null ? otherwise : decoder.apply(value);
        } catch (NumberFormatException e) {
            return otherwise; // as the JDK specifies
        }
    }

    private static String checked(String key) {
        if (key.isEmpty()) {
            throw new IllegalArgumentException("the key is empty");
        }
        return key;
    }
}
