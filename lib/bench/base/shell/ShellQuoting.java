package bench.base.shell;

import module java.base;

/** Quotes arguments so that a POSIX shell passes them on unchanged. */
public final class ShellQuoting {

    /** Matches an argument in which no character has a special meaning for a shell. */
    private static final Pattern NEEDS_NO_QUOTES = Pattern.compile("[\\w@%+=:,./-]+");

    private ShellQuoting() {}

    /** Returns a command line that can be pasted into a shell. */
    public static String command(List<String> arguments) {
        return arguments.stream().map(ShellQuoting::quoteArgument).collect(Collectors.joining(" "));
    }

    /** Returns one argument, in single quotes if it needs them. For example, {@code it's} becomes {@code 'it'\''s'}. */
    public static String quoteArgument(String argument) {
        if (NEEDS_NO_QUOTES.matcher(argument).matches()) {
            return argument;
        }
        return "'" + argument.replace("'", "'\\''") + "'";
    }
}
