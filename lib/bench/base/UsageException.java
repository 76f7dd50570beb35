package bench.base;

import module java.base;
import bench.base.os.Capability;
import bench.base.shell.Arguments;
import bench.base.text.Misspelling;

/**
 * Signals that a user's command or option is invalid. The message is one line for the user that says why. The static
 * methods check common conditions, and throw this exception if they do not hold.
 */
public final class UsageException extends RuntimeException {

    public UsageException(String message) {
        super(message);
    }

    public static void require(boolean condition, String message) {
        if (!condition) {
            throw new UsageException(message);
        }
    }

    /**
     * Rejects the value of an option unless the condition holds. The message is worded as in upstream Maelstrom:
     * {@code Failed to validate "--rate 0": Must be positive}.
     *
     * @param rule the end of that message
     */
    public static void require(boolean condition, String option, Object value, String rule) {
        require(condition, Arguments.invalid(option, value, rule));
    }

    /**
     * Rejects a feature if this operating system lacks the capability that it needs.
     *
     * @param feature how the message names the feature, such as "--language go"
     */
    public static void require(Capability needed, String feature) {
        throwIfPresent(needed.refusal(feature));
    }

    public static void requireOneOf(String option, String value, Collection<String> allowed) {
        require(allowed.contains(value), option, value, describeAllowedValues(value, allowed));
    }

    /** Returns "Must be one of a, b, c", preceded by "Did you mean b?" if the value looks like a misspelling of b. */
    public static String describeAllowedValues(String value, Collection<String> allowed) {
        String suggestion = Misspelling.closest(value, allowed).map("Did you mean %s? "::formatted).orElse("");
        return suggestion + "Must be one of " + String.join(", ", allowed);
    }

    /** Rejects the value of an option unless it is between {@code min} and {@code max}, inclusive. */
    public static void requireRange(String option, long value, long min, long max) {
        require(value >= min && value <= max, option, value, "Must be from " + min + " to " + max);
    }

    /**
     * Returns the parsed value of an option.
     *
     * @param parser rejects a value with an {@link IllegalArgumentException}, whose message states the broken rule
     */
    public static <T> T parsed(String option, String value, Function<String, T> parser) {
        try {
            return parser.apply(value);
        } catch (IllegalArgumentException e) {
            throw new UsageException(Arguments.invalid(option, value, e.getMessage()));
        }
    }

    /** Throws an exception with this message if one is present. */
    public static void throwIfPresent(Optional<String> message) {
        if (message.isPresent()) {
            throw new UsageException(message.get());
        }
    }
}
