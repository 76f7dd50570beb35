package bench.program;

import module java.base;
import bench.base.shell.ShellQuoting;

/**
 * Splits a command into words as a shell does: at blanks, with single and double quotes, backslashes, {@code ~} and
 * comments. It refuses the other features of a shell (variables, pipes, patterns), because ignoring them would be a
 * surprise.
 */
public final class ShellWords {

    private static final String BIN = "--bin";
    private static final String QUOTED = "'([^']*)'|\"([^\"\\\\]*(?:\\\\.[^\"\\\\]*)*)\"";
    private static final Pattern WORD = Pattern.compile("(?s)(?:\\\\.|" + QUOTED + "|[^\\s'\"\\\\]+|\\S)+");

    /** A part of a word: in quotes, behind a backslash, the home folder, plain text, or any other character. */
    private static final Pattern PART = Pattern.compile("(?s)" + QUOTED + "|\\\\(.)|(^~(?=/|$))|[\\w./-]+|.");
    private static final Pattern REFUSED = Pattern.compile("[|&;<>()$`*?\\[]");
    private static final Pattern REFUSED_IN_QUOTES = Pattern.compile("[$`]");

    private ShellWords() {
    }

    /** @throws BuildException if a quote is not closed, or the text uses other features of a shell */
    public static List<String> split(String text) {
        return split(BIN, text);
    }

    /** @param owner where the text stands, for complaints */
    public static List<String> split(String owner, String text) {
        return WORD.matcher(text).results().takeWhile(word -> !word.group().startsWith("#"))
                .map(word -> PART.matcher(word.group())
                        .replaceAll(part -> Matcher.quoteReplacement(meaning(owner, text, part)))).toList();
    }

    private static String meaning(String owner, String text, MatchResult part) {
        if (part.group(1) != null) {
            return part.group(1);
        } else if (part.group(2) != null) {
            refuse(owner, part.group(2).replaceAll("(?s)\\\\.", ""), REFUSED_IN_QUOTES);
            return part.group(2).replaceAll("\\\\([\"\\\\$`])", "$1");
        } else if (part.group(3) != null) {
            return part.group(3);
        } else if (part.group(4) != null) {
            return System.getProperty("user.home");
        } else if (part.group().matches("['\"]")) {
            throw new BuildException(owner + ": a quote is not closed in " + text);
        }
        refuse(owner, part.group(), REFUSED);
        return part.group();
    }

    private static void refuse(String owner, String text, Pattern refused) {
        refused.matcher(text).results().findFirst().map(MatchResult::group).ifPresent(c -> {
            throw new BuildException(!owner.equals(BIN) ? owner + ": " + c + " has no meaning among the options of a "
                    + "test; a comment begins with #" : owner + ": no shell runs this command, so " + c
                    + " has no meaning. Quotes, ~ and VAR=value are "
                    + "understood; put anything else into a script of its own");
        });
    }

    /** A command that can be typed, made from its words. */
    public static String join(List<String> words) {
        return ShellQuoting.command(words);
    }
}
