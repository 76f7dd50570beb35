package bench.base.shell;

import module java.base;

/** Splits a command into arguments as a shell does: at blanks, with quotes, backslashes, {@code ~} and comments. */
public final class ShellSplitter {

    private static final String QUOTED = "'([^']*)'|\"([^\"\\\\]*(?:\\\\.[^\"\\\\]*)*)\"";
    private static final Pattern WORD = Pattern.compile("(?s)(?:\\\\.|" + QUOTED + "|[^\\s'\"\\\\]+|\\S)+");

    /** A part of a word: in quotes, behind a backslash, the home folder, plain text, or any other character. */
    private static final Pattern PART = Pattern.compile("(?s)" + QUOTED + "|\\\\(.)|(^~(?=/|$))|[\\w./-]+|.");

    private static final Pattern UNSUPPORTED = Pattern.compile("['\"|&;<>()$`*?\\[]");
    private static final Pattern UNSUPPORTED_IN_QUOTES = Pattern.compile("[$`]");

    private ShellSplitter() {}

    /**
     * @param onUnsupported gets each unclosed quote, and each character of a shell's other features (variables, pipes,
     *                      patterns). Unless it throws, the character stays in its argument.
     */
    public static List<String> split(String text, Consumer<String> onUnsupported) {
        return WORD.matcher(text)
                .results()
                .takeWhile(word -> !word.group().startsWith("#"))
                .map(word ->
                        PART.matcher(word.group())
                                .replaceAll(part -> Matcher.quoteReplacement(expand(part, onUnsupported))))
                .toList();
    }

    private static String expand(MatchResult part, Consumer<String> onUnsupported) {
        if (part.group(1) != null) {
            return part.group(1);
        } else if (part.group(2) != null) {
            UNSUPPORTED_IN_QUOTES
                    .matcher(part.group(2).replaceAll("(?s)\\\\.", ""))
                    .results()
                    .map(MatchResult::group)
                    .forEach(onUnsupported);
            return part.group(2).replaceAll("\\\\([\"\\\\$`])", "$1");
        } else if (part.group(3) != null) {
            return part.group(3);
        } else if (part.group(4) != null) {
            return System.getProperty("user.home");
        } else if (UNSUPPORTED.matcher(part.group()).matches()) {
            onUnsupported.accept(part.group());
        }
        return part.group();
    }
}
