package bench.base.os;

import module java.base;

/** The kinds of shell into which a user may paste a command that the bench suggests, each with its rules of quoting. */
public enum UserShell {
    POSIX,
    POWERSHELL,
    CMD;

    /** How far up the process tree {@link #detect} looks for a shell. */
    private static final int MAX_ANCESTORS = 10;

    /** Matches an argument in which no character has a special meaning for a POSIX shell. */
    private static final String PLAIN_IN_POSIX = "[\\w@%+=:,./-]+";

    /** Matches an argument that needs no quotes in PowerShell and cmd. */
    private static final String PLAIN_ON_WINDOWS = "[\\w+=:./\\\\-]+";

    /** The shell from which the user has started the bench. */
    public static final UserShell CURRENT = detect();

    /**
     * Returns the user's shell. On Windows, that is the nearest PowerShell or bash among this process's ancestors, or
     * else cmd. A cmd among the ancestors proves nothing, because a batch file such as the bench's always runs in one.
     */
    private static UserShell detect() {
        if (!Platform.IS_WINDOWS) {
            return POSIX;
        }
        Optional<ProcessHandle> ancestor = ProcessHandle.current().parent();
        for (int i = 0; i < MAX_ANCESTORS && ancestor.isPresent(); i++) {
            String executable = ancestor.get().info().command().orElse("");
            if (executable.matches("(?i).*(powershell|pwsh|bash)\\.exe")) {
                return executable.endsWith("bash.exe") ? POSIX : POWERSHELL;
            }
            ancestor = ancestor.get().parent();
        }
        return CMD;
    }

    /** Returns a command line that can be pasted into this shell. */
    public String join(List<String> arguments) {
        return arguments.stream().map(this::quote).collect(Collectors.joining(" "));
    }

    /** Returns the argument with the quotes and escapes that this shell needs to pass it on unchanged. */
    public String quote(String argument) {
        return switch (this) {
            case POSIX -> argument.matches(PLAIN_IN_POSIX) ? argument : quoteForPosix(argument);
            case POWERSHELL -> argument.matches(PLAIN_ON_WINDOWS) ? argument : quoteForPowerShell(argument);
            case CMD -> argument.matches(PLAIN_ON_WINDOWS) ? argument : quoteForCmd(argument);
        };
    }

    /** Uses single quotes. For example, {@code it's} becomes {@code 'it'\''s'}. */
    private static String quoteForPosix(String argument) {
        return "'" + argument.replace("'", "'\\''") + "'";
    }

    /** Uses single quotes, and doubles those inside. PowerShell also treats typographic ones as quotes. */
    private static String quoteForPowerShell(String argument) {
        return "'" + argument.replaceAll("['‘’‚‛]", "$0$0") + "'";
    }

    private static String quoteForCmd(String argument) {
        // Backslashes would escape a quote that follows them, so they are doubled wherever one will follow.
        String escaped = argument.replaceAll("(\\\\+)(?=[\"%]|$)", "$1$1");
        escaped = escaped.replace("\"", "\"\"");
        // cmd expands %NAME% even inside quotes, and its escape character ^ works only outside them.
        escaped = escaped.replace("%", "\"^%\"");
        return '"' + escaped + '"';
    }

    /** Returns a program's path as the first word of a command. PowerShell runs a quoted path only after {@code &}. */
    public String quoteProgram(String path) {
        String quoted = quote(path);
        boolean needsCallOperator = this == POWERSHELL && !quoted.equals(path);
        return needsCallOperator ? "& " + quoted : quoted;
    }

    /** Returns the command that changes the working directory. In cmd, {@code /d} lets it change the drive, too. */
    public String cdCommand(String path) {
        return (this == CMD ? "cd /d " : "cd ") + quote(path);
    }
}
