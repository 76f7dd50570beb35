package bench.check;

import module java.base;
import bench.history.format.Json;

/**
 * Recognizes values that look the same, but have different JSON types. To Maelstrom, {@code "1"} and {@code 1.0} are
 * not 1, which is hard to see in a message that says "expected 1, got 1.0".
 */
public final class TypeMismatch {

    private TypeMismatch() {}

    /** Returns the first candidate that differs from the value only in its type. */
    public static Optional<?> findLookalike(Object value, Collection<?> candidates) {
        return candidates.stream().filter(candidate -> differOnlyInType(value, candidate)).findFirst();
    }

    /** Returns a remark in parentheses if the values differ only in their type, and otherwise an empty string. */
    public static String remark(Object expected, Object actual) {
        if (!differOnlyInType(expected, actual)) {
            return "";
        }
        return " (the same value, but %s instead of %s)".formatted(typeOf(actual), typeOf(expected));
    }

    private static boolean differOnlyInType(Object a, Object b) {
        return a != null && b != null && !a.equals(b) && appearance(a).equals(appearance(b));
    }

    /** Returns a value as JSON, but without the quotes of a string, and without a fraction of zero. */
    private static String appearance(Object value) {
        String text = value instanceof String string ? string : Json.write(value);
        return text.endsWith(".0") ? text.substring(0, text.length() - 2) : text;
    }

    /** Returns what a person calls the type of a value. */
    public static String typeOf(Object value) {
        return switch (value) {
            case String _ -> "a text";
            case Double _ -> "a number with a fraction";
            case Number _ -> "a whole number";
            case Boolean _ -> "a boolean";
            case List<?> _ -> "a list";
            case Map<?, ?> _ -> "an object";
            case null, default -> "null";
        };
    }
}
