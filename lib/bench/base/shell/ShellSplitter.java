package bench.base.shell;

import module java.base;

/**
 * Splits a command line into arguments as a POSIX shell does. It understands quotes, backslash escapes, a leading
 * {@code ~} and comments, but not variables, pipes or globs. For example, {@code a "b c" d\ e # note} has the arguments
 * {@code a}, {@code b c} and {@code d e}.
 */
public final class ShellSplitter {

    // Text in quotes. Inside double quotes, a backslash escapes the next character, so \" does not end the text.
    private static final String SINGLE_QUOTED = "'(?<singleQuoted>[^']*)'";
    private static final String DOUBLE_QUOTED = "\"(?<doubleQuoted>[^\"\\\\]*(?:\\\\.[^\"\\\\]*)*)\"";
    private static final String QUOTED = SINGLE_QUOTED + "|" + DOUBLE_QUOTED;

    /** Matches one argument: any sequence of escaped characters, quoted text, and characters other than white space. */
    private static final Pattern WORD = Pattern.compile("(?s)(?:\\\\.|" + QUOTED + "|[^\\s'\"\\\\]+|\\S)+");

    private static final String ESCAPED = "\\\\(?<escaped>.)";

    /** Matches a tilde that stands for the home folder, as in {@code ~} or {@code ~/bin}. */
    private static final String HOME = "(?<home>^~(?=/|$))";

    private static final String ORDINARY_TEXT = "[\\w./-]+";

    /** Matches one part of an argument. The last alternative takes any single character that the others have left. */
    private static final Pattern PART =
            Pattern.compile("(?s)" + String.join("|", QUOTED, ESCAPED, HOME, ORDINARY_TEXT, "."));

    /** Matches an unclosed quote, or a character that begins one of the shell's other features. */
    private static final Pattern UNSUPPORTED = Pattern.compile("['\"|&;<>()$`*?\\[]");

    /** Matches the start of a variable or a command substitution, which a shell also expands inside double quotes. */
    private static final Pattern UNSUPPORTED_IN_DOUBLE_QUOTES = Pattern.compile("[$`]");

    private ShellSplitter() {}

    /**
     * Returns the arguments in a command line.
     *
     * @param onUnsupported receives each unclosed quote, and each character that belongs to a variable, a pipe, a glob
     *     or another feature of a shell. Unless it throws, the character stays in its argument
     */
    public static List<String> split(String text, Consumer<String> onUnsupported) {
        return WORD.matcher(text)
                .results()
                .map(MatchResult::group)
                .takeWhile(word -> !word.startsWith("#"))
                .map(word -> expandWord(word, onUnsupported))
                .toList();
    }

    private static String expandWord(String word, Consumer<String> onUnsupported) {
        return PART.matcher(word).replaceAll(part -> Matcher.quoteReplacement(expandPart(part, onUnsupported)));
    }

    private static String expandPart(MatchResult part, Consumer<String> onUnsupported) {
        if (part.group("singleQuoted") != null) {
            return part.group("singleQuoted");
        }
        if (part.group("doubleQuoted") != null) {
            return expandDoubleQuoted(part.group("doubleQuoted"), onUnsupported);
        }
        if (part.group("escaped") != null) {
            return part.group("escaped");
        }
        if (part.group("home") != null) {
            return System.getProperty("user.home");
        }

        if (UNSUPPORTED.matcher(part.group()).matches()) {
            onUnsupported.accept(part.group());
        }
        return part.group();
    }

    private static String expandDoubleQuoted(String text, Consumer<String> onUnsupported) {
        String withoutEscapes = text.replaceAll("(?s)\\\\.", "");
        UNSUPPORTED_IN_DOUBLE_QUOTES.matcher(withoutEscapes).results().map(MatchResult::group).forEach(onUnsupported);

        // Inside double quotes, a backslash escapes only a double quote, a backslash, a dollar sign and a backtick.
        return text.replaceAll("\\\\([\"\\\\$`])", "$1");
    }
}
