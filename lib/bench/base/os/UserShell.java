package bench.base.os;

import module java.base;
import bench.base.shell.ShellQuoting;

/** The shell into which the user pastes the commands that the bench suggests. */
public enum UserShell {
    POSIX,
    POWERSHELL,
    CMD;

    /** On Windows, the nearest ancestor of this process tells it. A batch file always has a cmd of its own. */
    public static final UserShell CURRENT =
            !Platform.IS_WINDOWS
                    ? POSIX
                    : Stream.iterate(ProcessHandle.current().parent(), Optional::isPresent, each -> each.get().parent())
                            .limit(10)
                            .flatMap(each -> each.get().info().command().stream())
                            .filter(command -> command.matches("(?i).*(powershell|pwsh|bash)\\.exe"))
                            .findFirst()
                            .map(command -> command.endsWith("bash.exe") ? POSIX : POWERSHELL)
                            .orElse(CMD);

    /** An argument as this shell must get it. */
    public String quote(String argument) {
        if (this != POSIX && argument.matches("[\\w+=:./\\\\-]+")) {
            return argument;
        }
        return switch (this) {
            case POSIX -> ShellQuoting.word(argument);
            case POWERSHELL -> "'" + argument.replaceAll("['‘’‚‛]", "$0$0") + "'";
            case CMD ->
                    '"'
                            + argument.replaceAll("(\\\\+)(?=[\"%]|$)", "$1$1")
                                    .replace("\"", "\"\"")
                                    .replace("%", "\"^%\"")
                            + '"';
        };
    }

    /** The path of a program at the start of a command. */
    public String program(String path) {
        return (this == POWERSHELL && !quote(path).equals(path) ? "& " : "") + quote(path);
    }

    public String changeFolder(String path) {
        return (this == CMD ? "cd /d " : "cd ") + quote(path);
    }
}
