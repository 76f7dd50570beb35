package bench.program;

import module java.base;
import bench.base.os.Platform;

/** Recognizes a Windows path in {@code --bin}, which users of WSL often type, and suggests the Linux path instead. */
final class WindowsPaths {

    /** A backslash that escapes nothing, as in {@code target\debug}. */
    private static final String BACKSLASH_AS_SEPARATOR = "\\\\[\\w.]";

    /** A drive at the start of a word, as in {@code C:/}. */
    private static final String DRIVE_AT_START_OF_WORD = "(?:^|[\\s\"'])[A-Za-z]:[\\\\/]";

    /** The two backslashes with which a network path begins. */
    private static final String NETWORK_PATH = "^\\\\\\\\";

    private static final Pattern WINDOWS_PATH =
            Pattern.compile(String.join("|", BACKSLASH_AS_SEPARATOR, DRIVE_AT_START_OF_WORD, NETWORK_PATH));

    /** Matches a drive such as {@code C:/}, but not the {@code p:/} in {@code http://}. */
    private static final Pattern DRIVE = Pattern.compile("(?<![\\w/])(?<letter>[A-Za-z]):[\\\\/]");

    /** Matches how Windows names the root folder of a WSL distribution, such as {@code \\wsl$\Debian}. */
    private static final Pattern WSL_ROOT = Pattern.compile("(?i)\\\\\\\\wsl(?:\\$|\\.localhost)\\\\[^\\\\]+");

    private static final Pattern QUOTED = Pattern.compile("'[^']*'|\"[^\"]*\"");

    private WindowsPaths() {}

    /** Rejects a Windows path on any other system, and suggests its equivalent under WSL. */
    static void rejectIfPresent(String bin) {
        if (hasWindowsPath(bin) && !Platform.IS_WINDOWS) {
            String suggestion = ShellWords.join(List.of(withWslPaths(bin)));
            throw new BuildException(
                    "--bin: use a Linux path here; WSL has the drive C: in /mnt/c. Type: --bin " + suggestion);
        }
    }

    /** Whether a command contains a Windows path. Inside quotes, a backslash may be intended, so only drives count. */
    private static boolean hasWindowsPath(String bin) {
        String unquotedText = QUOTED.matcher(bin).replaceAll("");
        if (WINDOWS_PATH.matcher(unquotedText).find()) {
            return true;
        }
        return QUOTED.matcher(bin).results().map(MatchResult::group).anyMatch(DRIVE.asPredicate());
    }

    private static String withWslPaths(String bin) {
        String command = WSL_ROOT.matcher(bin).replaceAll("");
        command = command.replace("%USERPROFILE%", "~").replace("%CD%", ".");
        command = DRIVE.matcher(command).replaceAll(WindowsPaths::wslMountPoint);
        return command.replace('\\', '/');
    }

    private static String wslMountPoint(MatchResult drive) {
        return "/mnt/" + drive.group("letter").toLowerCase(Locale.ROOT) + "/";
    }
}
