package bench.program;

import module java.base;
import bench.base.os.UserShell;
import bench.base.shell.Passwords;
import bench.base.shell.ShellSplitter;

/** Reads a user's command. It refuses what {@link ShellSplitter} does not support: ignoring it would be a surprise. */
public final class ShellWords {

    /** A word such as {@code DEBUG=1}. */
    public static final Pattern ASSIGNMENT = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*=.*", Pattern.DOTALL);

    private static final String BIN = "--bin";

    private ShellWords() {
    }

    /** @throws BuildException if a quote is not closed, or the text uses other features of a shell */
    public static List<String> split(String text) {
        return split(BIN, text);
    }

    /** @param owner where the text stands, for complaints */
    public static List<String> split(String owner, String text) {
        return ShellSplitter.split(text, c -> {
            if (c.matches("['\"]")) {
                boolean isSplitByCmd = UserShell.CURRENT == UserShell.CMD && owner.equals(BIN) && text.startsWith("'");
                throw new BuildException(owner + ": a quote is not closed in " + Passwords.maskRestOfLine(text)
                        + (isSplitByCmd ? ". cmd knows only double quotes, as in: --bin \"jbang echo.java\"" : ""));
            }
            throw new BuildException(!owner.equals(BIN) ? owner + ": " + c + " has no meaning among the options of a "
                    + "test; a comment begins with #" : owner + ": no shell runs this command, so " + c
                    + " has no meaning. Quotes, ~ and VAR=value are "
                    + "understood; put anything else into a script of its own"
                    + (c.equals("*") ? ". If the program expands it, as java does in a class path, quote it" : ""));
        });
    }

    /** Whether a program name or path is that of sh, bash, dash, ksh, zsh or fish. */
    public static boolean isShell(String command) {
        return command.matches("(.*/)?(ba|da|k|z|fi)?sh");
    }

    /** A command for the user's shell, made from its words. */
    public static String join(List<String> words) {
        return UserShell.CURRENT.join(words);
    }
}
