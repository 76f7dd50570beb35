package bench.base;

import module java.base;
import bench.base.os.Capability;
import bench.base.shell.Arguments;
import bench.base.text.Misspelling;

/** Something that somebody typed will not do. The message says why, in a line. */
public final class UsageException extends RuntimeException {

    public UsageException(String why) {
        super(why);
    }

    public static void require(boolean legal, String complaint) {
        if (!legal) {
            throw new UsageException(complaint);
        }
    }

    /** Complains about the value of an option, in the words of Maelstrom's own command line. */
    public static void require(boolean legal, String option, Object value, String rule) {
        require(legal, Arguments.invalid(option, value, rule));
    }

    public static void requireOneOf(String option, String value, Collection<String> legal) {
        require(legal.contains(value), option, value, oneOf(value, legal));
    }

    /** The rule that a value must be one of these, with the one that was probably meant in front. */
    public static String oneOf(String value, Collection<String> legal) {
        return Misspelling.closest(value, legal).map("Did you mean %s? "::formatted).orElse("")
                + "Must be one of "
                + String.join(", ", legal);
    }

    public static void requireRange(String option, long value, long least, long most) {
        require(value >= least && value <= most, option, value, "Must be from " + least + " to " + most);
    }

    /** What a value means, if it can be read; an {@link IllegalArgumentException} says which rule it breaks. */
    public static <T> T parsed(String option, String value, Function<String, T> parser) {
        try {
            return parser.apply(value);
        } catch (IllegalArgumentException e) {
            throw new UsageException(Arguments.invalid(option, value, e.getMessage()));
        }
    }

    /** Refuses something if this system lacks what it needs. */
    public static void require(Capability needed, String what) {
        refuse(needed.refusal(what));
    }

    /** Throws the complaint, if there is one. */
    public static void refuse(Optional<String> complaint) {
        require(complaint.isEmpty(), complaint.orElse(""));
    }
}
