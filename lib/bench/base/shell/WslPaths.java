package bench.base.shell;

import module java.base;

/** What people on Windows type, who run this under WSL: finds it, and says what it is on Linux. */
public final class WslPaths {

    /** A backslash that no shell would need, or a drive. */
    private static final Pattern PATH = Pattern.compile("\\\\[\\w.]|(?:^|[\\s\"'])[A-Za-z]:[\\\\/]|^\\\\\\\\");
    private static final Pattern DRIVE = Pattern.compile("(?<![\\w/])([A-Za-z]):[\\\\/]");
    private static final Pattern DISTRIBUTION = Pattern.compile("(?i)\\\\\\\\wsl(?:\\$|\\.localhost)\\\\[^\\\\]+");
    private static final Pattern QUOTED = Pattern.compile("'[^']*'|\"[^\"]*\"");

    /** What has another name on Linux. */
    private static final Map<String, String> PROGRAMS = Map.of("py", "python3", "python", "python3");

    /** A program is not deeper in its project, and a look at all of a home would take long. */
    private static final int DEEPEST = 4;
    private static final int MAX_FILES = 20_000;

    private WslPaths() {
    }

    /** The same command with the paths of Linux; empty if it has none of Windows. In quotes, only a drive is a sign. */
    public static Optional<String> translated(String command) {
        boolean isQuoted = QUOTED.matcher(command).results().map(MatchResult::group)
                .anyMatch(quoted -> DRIVE.matcher(quoted).find());
        if (!isQuoted && !PATH.matcher(QUOTED.matcher(command).replaceAll("")).find()) {
            return Optional.empty();
        }
        String here = DISTRIBUTION.matcher(command).replaceAll("").replace("%USERPROFILE%", "~").replace("%CD%", ".");
        return Optional.of(DRIVE.matcher(here).replaceAll(drive -> "/mnt/" + drive.group(1).toLowerCase(Locale.ROOT)
                + "/").replace('\\', '/'));
    }

    /** What a path was that a shell has robbed of its backslashes: {@code C:Usersme}, {@code targetdebugkv}. */
    public static Optional<String> lost(String name, Path folder) {
        if (name.matches("[A-Za-z]:.*")) {
            return Optional.of(", and under WSL /mnt/c in place of C:");
        }
        try (Stream<Path> files = Files.isDirectory(folder) ? Files.walk(folder, DEEPEST) : Stream.of()) {
            return files.limit(MAX_FILES).map(file -> folder.relativize(file).toString())
                    .filter(path -> path.contains("/") && path.replace("/", "").equals(name.replaceFirst("^\\.", "")))
                    .findFirst().map(path -> ". Did you mean " + path + "?");
        } catch (IOException | UncheckedIOException e) {
            return Optional.empty(); // a folder that nobody may read
        }
    }

    /** The name that a program has on Linux: {@code python3} for {@code py}, {@code jbang} for {@code jbang.cmd}. */
    public static String program(String name) {
        String bare = name.replaceFirst("(?i)\\.(exe|cmd|bat|ps1)$", "");
        return PROGRAMS.getOrDefault(bare, bare);
    }
}
