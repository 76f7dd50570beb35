package bench.base.io;

import module java.base;

/**
 * Finds comments and typographic characters in the commands and lines of data that users write or paste. Web pages and
 * mail programs replace ASCII characters with others that look alike, so {@code --rate} becomes an en dash and
 * {@code rate}. The bench refuses such a character, and does not guess what was meant.
 */
public final class PastedLines {

    /** Typographic dashes and the minus sign. */
    private static final Pattern DASH = Pattern.compile("[\\p{Pd}\\u2212&&[^-]]");

    /** Curly, angled, low and full-width quotation marks. */
    private static final Pattern QUOTE = Pattern.compile("[\\p{Pi}\\p{Pf}\\u201A\\u201E\\uFF02\\uFF07]");

    /** Unusual spaces and invisible characters. */
    private static final Pattern SPACE = Pattern.compile("[\\p{Z}\\p{Cf}&&[^ ]]");

    /** The replacement character. Each of the above becomes this if its file is in Windows-1252, as any "é" does. */
    private static final String NOT_UTF8 = "\uFFFD";

    private static final String ARROW = "\u2192";

    private static final String IN_SINGLE_QUOTES = "'[^']*'?";

    /** Inside double quotes, a backslash escapes the next character, so an escaped quote does not end the text. */
    private static final String IN_DOUBLE_QUOTES = "\"[^\"\\\\]*(?:\\\\.[^\"\\\\]*)*+\"?";

    /** Matches text in ASCII quotes, up to the end of the line if they are not closed. */
    private static final String QUOTED = IN_SINGLE_QUOTES + "|" + IN_DOUBLE_QUOTES;

    /**
     * Matches {@code #}, {@code ;} or {@code //} at the start of a word. A {@code #} does not count if it begins a
     * number, as in {@code #2}, or EDN syntax, such as a set.
     */
    private static final Pattern COMMENT_START = outsideQuotes("(?<!\\S)(?:#(?![0-9{#_])|;|//)");

    private static final Pattern TYPOGRAPHIC = outsideQuotes("%s|%s|%s|%s".formatted(DASH, QUOTE, SPACE, ARROW));

    /** Matches a character that a shell has misread. Within a word, a dash or a quote may belong to a file's name. */
    private static final Pattern MISREAD_BY_SHELL =
            Pattern.compile("(?<=^|^-)%1$s|^%2$s|%2$s$|%3$s".formatted(DASH, QUOTE, SPACE));

    /** Matches dashes that begin a word, and so may be those of an option. In "1—the easy one", they do not. */
    private static final Pattern LEADING_DASHES =
            Pattern.compile("(?<![^ :])-*%s+-*|(?<= |:%2$s)-*%2$s+-*".formatted(DASH, NOT_UTF8));

    private PastedLines() {}

    /** Returns the line without its comment, which begins with an unquoted {@code #}, {@code ;} or {@code //}. */
    public static String withoutComment(String line) {
        return find(COMMENT_START, line).map(start -> line.substring(0, start.start()).stripTrailing()).orElse(line);
    }

    /**
     * Describes the first typographic character outside ASCII quotes, in a line whose comment has been removed. A
     * character that could not be decoded counts within quotes, too.
     */
    public static Optional<String> findTypographic(String line) {
        if (line.contains(NOT_UTF8)) {
            String cause = "a character is not in UTF-8, such as an accented letter or a typographic dash or space";
            return Optional.of(cause + ": save the file as UTF-8");
        }
        return find(TYPOGRAPHIC, line).map(character -> describe(character.group()));
    }

    /**
     * Returns how a line may look to its author: with two hyphens for a dash, a plain space for any other space, and no
     * curly quotes. Use this only to tell a command from prose, so that the command is refused instead of skipped.
     */
    public static String appearance(String line) {
        String withoutQuotes = QUOTE.matcher(line).replaceAll("");
        String plain = SPACE.matcher(withoutQuotes).replaceAll(" ");
        return LEADING_DASHES.matcher(plain).replaceAll("--").replace(NOT_UTF8, " ");
    }

    /** Describes the first argument that a shell has misread because of a typographic or invisible character. */
    public static Optional<String> findMisreadArgument(List<String> arguments) {
        for (String argument : arguments) {
            String shown = "'" + argument.strip() + "'";
            Matcher misread = MISREAD_BY_SHELL.matcher(argument);
            if (misread.find()) {
                return Optional.of(shown + ": " + describe(misread.group()));
            }
            if (argument.contains(NOT_UTF8)) {
                String cause = "a character that could not be decoded, such as a typographic dash or space";
                return Optional.of(shown + ": U+FFFD stands for " + cause + ": type the argument again");
            }
            if (argument.endsWith("\r")) {
                return Optional.of(shown + " ends with a carriage return: save its file with Unix line endings");
            }
            if (!argument.isEmpty() && argument.isBlank()) {
                return Optional.of("One argument is only a space: is there a space after a backslash? Delete it");
            }
        }
        return Optional.empty();
    }

    private static String describe(String character) {
        int codePoint = character.codePointAt(0);
        String name = "U+%04X (%s)".formatted(codePoint, Character.getName(codePoint).toLowerCase(Locale.ROOT));
        if (DASH.matcher(character).matches()) {
            return name + " is a typographic dash: type - or --";
        }
        if (QUOTE.matcher(character).matches()) {
            return name + " is a typographic quotation mark: type \" or '";
        }
        if (character.equals(ARROW)) {
            return name + " is a typographic arrow: type ->";
        }
        return name + " is a typographic space or an invisible character: type a plain space, or delete it";
    }

    /** Returns a pattern for {@link #find}. It also matches quoted text, so that a search skips what is inside. */
    private static Pattern outsideQuotes(String wanted) {
        return Pattern.compile(QUOTED + "|(?<wanted>" + wanted + ")");
    }

    private static Optional<MatchResult> find(Pattern outsideQuotes, String line) {
        return outsideQuotes.matcher(line).results().filter(match -> match.group("wanted") != null).findFirst();
    }
}
