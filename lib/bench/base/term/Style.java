package bench.base.term;

/** Colours for a terminal; none in a pipe, or where {@code NO_COLOR} is set (no-color.org). */
public final class Style {

    private static final boolean COLOURS = isTerminal()
            && (System.getenv("NO_COLOR") == null || System.getenv("NO_COLOR").isEmpty());

    private Style() {
    }

    /** Whether people look at a screen that understands colours and can repeat a line; Emacs's shell is a dumb one. */
    public static boolean isTerminal() {
        return System.console() != null && System.console().isTerminal() && !"dumb".equals(System.getenv("TERM"));
    }

    public static String good(String text) {
        return paint("1;32", text);
    }

    public static String bad(String text) {
        return paint("1;31", text);
    }

    public static String doubtful(String text) {
        return paint("1;33", text);
    }

    public static String dim(String text) {
        return paint("2", text);
    }

    private static String paint(String code, String text) {
        return COLOURS ? "\033[" + code + "m" + text + "\033[0m" : text;
    }
}
