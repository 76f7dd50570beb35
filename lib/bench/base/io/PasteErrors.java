package bench.base.io;

import module java.base;

/**
 * Explains why a shell has misread an argument that was pasted from a web page or a mail. For example, a no-break space
 * looks like a space, but does not separate two arguments.
 */
final class PasteErrors {

    private PasteErrors() {}

    /** Returns a hint for the user if a shell has misread this argument because of a character that was pasted. */
    static Optional<String> find(String argument) {
        if (argument.isEmpty()) {
            return Optional.empty();
        }
        String plain = PastedLines.toPlain(argument);
        if (plain.isBlank()) {
            return Optional.of(
                    "One argument is only a space: is there a space after the backslash at the end of a line? "
                            + "Delete it");
        }
        boolean beginsWithDash = argument.matches("-*[" + PastedLines.DASHES + "].*");
        if (beginsWithDash) {
            return Optional.of("'" + argument + "' begins with a typographic dash, as on web pages: type " + plain);
        }
        boolean beginsOrEndsWithQuote = argument.matches("[%1$s].*|.*[%1$s]".formatted(PastedLines.QUOTES));
        if (beginsOrEndsWithQuote) {
            return Optional.of(
                    "'" + argument + "' has a typographic quotation mark, as on web pages: type ' on both sides");
        }

        String shown = "'" + plain.strip() + "'";
        if (argument.indexOf('\r') >= 0) {
            String cause = "because its file has Windows line endings: save it with Unix line endings";
            return Optional.of(shown + " ends with a carriage return, " + cause);
        }
        return findHiddenCharacter(argument, shown);
    }

    /**
     * Returns a hint for the first character that is invisible, or that only looks like a space.
     *
     * @param shown how the hint quotes the argument
     */
    private static Optional<String> findHiddenCharacter(String argument, String shown) {
        for (char c : argument.toCharArray()) {
            boolean isUnusualSpace = c != ' ' && Character.isSpaceChar(c);
            if (isUnusualSpace || PastedLines.isInvisible(c)) {
                String name = Character.getName(c).toLowerCase(Locale.ROOT);
                String advice = isUnusualSpace ? "type a plain space" : "delete it";
                return Optional.of(shown + " has a " + name + " in it, which a shell treats as a letter: " + advice);
            }
        }
        return Optional.empty();
    }
}
