package bench.program;

import module java.base;
import bench.base.Context;
import bench.base.os.Platform;
import bench.base.text.Misspelling;
import bench.program.java.MavenOrGradleProject;
import bench.program.java.Sources;

/**
 * Explains why the program in {@code --bin} cannot run, and what to type instead. The methods named {@code require...}
 * and {@code reject...} throw their advice as a {@link BuildException}.
 */
public final class BinAdvice {

    /**
     * Without {@code --silent}, these tools print their commands to stdout, where they mix with the node's messages.
     */
    static final Set<String> COMMANDS_NEEDING_SILENT = Set.of("npm", "pnpm", "make");

    // Limits of the search for a mistyped path. Programs lie near the top of a project, and searching a whole home
    // folder would take long.
    private static final int MAX_SEARCH_DEPTH = 4;
    private static final int MAX_SEARCHED_FILES = 20_000;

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

    private BinAdvice() {}

    /**
     * Returns a hint about a program that has crashed: that {@code --silent} may have hidden its error, or that it was
     * built for another system. Empty if neither applies.
     */
    public static Optional<String> hintAfterCrash(Path file, Context context) {
        String name = file.getFileName().toString();
        if (COMMANDS_NEEDING_SILENT.contains(name)) {
            String hint = "As a node, %s runs with --silent. Run the command without maelstrom to see what it says.";
            return Optional.of(hint.formatted(name));
        }
        return ExecDiagnostics.platformMismatch(file, context);
    }

    /** Rejects a source file for {@code java} if the file includes others with {@code //SOURCES}, which needs JBang. */
    static void rejectJBangScript(String name, Context context) {
        List<Path> scriptAndIncludes = Sources.mentionedBy(context.absoluteFolder().resolve(name), context);
        if (scriptAndIncludes.size() > 1) {
            throw new BuildException(
                    "--bin: java ignores the line //SOURCES of " + name + "; type jbang instead of java");
        }
    }

    static void requireReadable(Path file) {
        if (!Files.isReadable(file) || Files.isDirectory(file)) {
            throw new BuildException("--bin: there is no readable file " + file.normalize() + suggestionFor(file));
        }
    }

    static void requireExecutable(Path file, Context context) {
        if (!Files.exists(file)) {
            throw new BuildException("--bin: there is no file " + file.normalize() + suggestionFor(file));
        }
        if (Files.isDirectory(file)) {
            Optional<MavenOrGradleProject> project = MavenOrGradleProject.in(file.normalize());
            String advice = project.isPresent() ? ". " + project.get().adviceOnFolder(context) : "";
            throw new BuildException("--bin: " + file.normalize() + " is a folder" + advice);
        }
        Optional<String> problem =
                ExecDiagnostics.findProblem(file, context)
                        .or(() -> ExecDiagnostics.interpreterNotOnPath(file, context));
        if (problem.isPresent()) {
            throw new BuildException("--bin: " + file.normalize() + problem.get());
        }
    }

    static BuildException missingInterpreter(Path source, String interpreter) {
        return new BuildException("--bin: " + source + ExecDiagnostics.NOT_ON_PATH.formatted(interpreter));
    }

    /** Returns the error for a command that is neither a file in the working folder nor a program on the PATH. */
    static BuildException missingCommand(String command, List<String> args, Context context) {
        Path file = context.absoluteFolder().resolve(command);
        String missing = "--bin: there is no file " + file.normalize() + ", and no program " + command + " on the PATH";

        String linuxName = command.replaceFirst("(?i)\\.(exe|cmd|bat|ps1)$", "").replaceFirst("^py(thon)?$", "python3");
        if (context.onPath(linuxName).isPresent()) {
            return new BuildException(missing + "; did you mean " + linuxName + "?");
        }

        // A command with a file among its arguments is probably an interpreter, and not a misspelled file name.
        Optional<Path> script = args.stream().map(context::resolve).filter(Files::isRegularFile).findFirst();
        if (script.isPresent()) {
            return new BuildException(missing + "; it is needed to run " + script.get().getFileName());
        }
        return new BuildException(missing + suggestionFor(file));
    }

    // ---- missing files ----

    /**
     * Returns the end of an error message that suggests the intended file, or "" if there is no suggestion. The typed
     * name may have lost its backslashes to the shell, lack its extension, or be misspelled.
     */
    private static String suggestionFor(Path missing) {
        String name = missing.getFileName().toString();
        Path folder = missing.toAbsolutePath().getParent();

        boolean startsWithDrive = name.matches("[A-Za-z]:.*");
        if (startsWithDrive) {
            return ": a shell removes \\, so write the path with /, and under WSL /mnt/c in place of C:";
        }
        Optional<String> path = restoreSeparators(name, folder);
        if (path.isPresent()) {
            return ": a shell removes \\, so write the path with /. Did you mean " + path.get() + "?";
        }

        String[] listing = folder.toFile().list(); // null if there is no such folder
        List<String> siblings = listing == null ? List.of() : List.of(listing);
        if (siblings.contains(name + ".java")) {
            return "; did you mean " + name + ".java?";
        }
        return Misspelling.nearest(name, siblings).map(sibling -> "; did you mean " + sibling + "?").orElse("");
    }

    /** Finds {@code target/debug/kv} for {@code .targetdebugkv}, which a shell makes of {@code .\target\debug\kv}. */
    private static Optional<String> restoreSeparators(String name, Path folder) {
        String withoutLeadingDot = name.replaceFirst("^\\.", "");
        try (Stream<Path> files = Files.walk(folder, MAX_SEARCH_DEPTH)) {
            return files.limit(MAX_SEARCHED_FILES)
                    .map(file -> folder.relativize(file).toString())
                    .filter(path -> path.contains("/") && path.replace("/", "").equals(withoutLeadingDot))
                    .findFirst();
        } catch (IOException | UncheckedIOException e) {
            return Optional.empty(); // the folder is missing or not readable
        }
    }

    // ---- Windows paths, which users of WSL often type ----

    /** Rejects a Windows path on any other system, and suggests its equivalent under WSL. */
    static void rejectWindowsPath(String bin) {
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
        command = DRIVE.matcher(command).replaceAll(BinAdvice::wslMountPoint);
        return command.replace('\\', '/');
    }

    private static String wslMountPoint(MatchResult drive) {
        return "/mnt/" + drive.group("letter").toLowerCase(Locale.ROOT) + "/";
    }
}
