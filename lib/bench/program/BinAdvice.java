package bench.program;

import module java.base;
import bench.base.Context;
import bench.base.os.Platform;
import bench.base.text.Misspelling;
import bench.program.java.MavenOrGradleProject;
import bench.program.java.Sources;

/** Says why the program in {@code --bin} cannot run, and what to type instead. A check throws that advice. */
public final class BinAdvice {

    /** Programs that print on stdout what they start, unless they get {@code --silent}. */
    static final Set<String> NEED_SILENT = Set.of("npm", "pnpm", "make");

    /** What people type who use WSL: a backslash that no shell would need, or a drive. */
    private static final Pattern WINDOWS = Pattern.compile("\\\\[\\w.]|(?:^|[\\s\"'])[A-Za-z]:[\\\\/]|^\\\\\\\\");

    private static final Pattern DRIVE = Pattern.compile("(?<![\\w/])([A-Za-z]):[\\\\/]");
    private static final Pattern DISTRIBUTION = Pattern.compile("(?i)\\\\\\\\wsl(?:\\$|\\.localhost)\\\\[^\\\\]+");
    private static final Pattern QUOTED = Pattern.compile("'[^']*'|\"[^\"]*\"");

    /** A program is not deeper in its project, and a search of a whole home folder would take long. */
    private static final int MAX_DEPTH = 4;

    private static final int MAX_FILES = 20_000;

    private BinAdvice() {}

    /** Why a program that failed could never run here, or may not have said why it failed; empty if neither. */
    public static Optional<String> afterCrash(Path file, Context context) {
        String name = file.getFileName().toString();
        return NEED_SILENT.contains(name)
                ? Optional.of(
                        "As a node, "
                                + name
                                + " runs with --silent. Run the command "
                                + "without maelstrom to see what it says.")
                : ExecDiagnostics.foreign(file, context);
    }

    /** In quotes, only a drive shows that a path is from Windows. */
    static void rejectWindowsPaths(String bin) {
        boolean hasWindowsPath =
                WINDOWS.matcher(QUOTED.matcher(bin).replaceAll("")).find()
                        || QUOTED.matcher(bin).results().anyMatch(quoted -> DRIVE.matcher(quoted.group()).find());
        if (hasWindowsPath && !Platform.IS_WINDOWS) {
            String local = DISTRIBUTION.matcher(bin).replaceAll("").replace("%USERPROFILE%", "~").replace("%CD%", ".");
            String linux = DRIVE.matcher(local).replaceAll(it -> "/mnt/" + it.group(1).toLowerCase(Locale.ROOT) + "/");
            throw new BuildException(
                    "--bin: use a Linux path here; WSL has the drive C: in /mnt/c. Type: --bin "
                            + ShellWords.join(List.of(linux.replace('\\', '/'))));
        }
    }

    /** For a file that is given to {@code java}, which cannot run a script that includes other files. */
    static void rejectJBangScript(String name, Context context) {
        if (Sources.mentionedBy(context.absoluteFolder().resolve(name), context).size() > 1) {
            throw new BuildException(
                    "--bin: java ignores the line //SOURCES of " + name + "; type jbang instead of java");
        }
    }

    static void requireReadable(Path file) {
        if (!Files.isReadable(file) || Files.isDirectory(file)) {
            throw new BuildException("--bin: there is no readable file " + file.normalize() + suggestFile(file));
        }
    }

    static void requireExecutable(Path file, Context context) {
        if (!Files.exists(file)) {
            throw new BuildException("--bin: there is no file " + file.normalize() + suggestFile(file));
        } else if (Files.isDirectory(file)) {
            Optional<MavenOrGradleProject> project = MavenOrGradleProject.in(file.normalize());
            String advice = project.isPresent() ? ". " + project.get().adviceOnFolder(context) : "";
            throw new BuildException("--bin: " + file.normalize() + " is a folder" + advice);
        }
        ExecDiagnostics.mistake(file, context)
                .or(() -> ExecDiagnostics.missingOnPath(file, context))
                .ifPresent(why -> {
                    throw new BuildException("--bin: " + file.normalize() + why);
                });
    }

    /** It may have another name on Linux. If it is given a file, it is an interpreter, and no misspelled file. */
    static BuildException missingCommand(String command, List<String> args, Context context) {
        Path file = context.absoluteFolder().resolve(command);
        String missing = "--bin: there is no file " + file.normalize() + ", and no program " + command + " on the PATH";
        String onLinux = command.replaceFirst("(?i)\\.(exe|cmd|bat|ps1)$", "").replaceFirst("^py(thon)?$", "python3");
        if (context.onPath(onLinux).isPresent()) {
            return new BuildException(missing + "; did you mean " + onLinux + "?");
        }
        return new BuildException(
                missing
                        + args.stream()
                                .map(context::resolve)
                                .filter(Files::isRegularFile)
                                .findFirst()
                                .map(script -> "; it is needed to run " + script.getFileName())
                                .orElseGet(() -> suggestFile(file)));
    }

    /** Asks for the file that was meant, whose name has lost its backslashes or its ending, or is misspelled. */
    private static String suggestFile(Path missing) {
        String name = missing.getFileName().toString();
        Path folder = missing.toAbsolutePath().getParent();
        if (name.matches("[A-Za-z]:.*")) {
            return ": a shell removes \\, so write the path with /, and under WSL /mnt/c in place of C:";
        } else if (withSlashes(name, folder).orElse(null) instanceof String path) {
            return ": a shell removes \\, so write the path with /. Did you mean " + path + "?";
        }
        String[] others = folder.toFile().list();
        List<String> names = others == null ? List.of() : List.of(others); // null if there is no such folder
        return names.contains(name + ".java")
                ? "; did you mean " + name + ".java?"
                : Misspelling.nearest(name, names).map(other -> "; did you mean " + other + "?").orElse("");
    }

    /** Finds {@code target/debug/kv} for {@code targetdebugkv}. */
    private static Optional<String> withSlashes(String name, Path folder) {
        try (Stream<Path> files = Files.walk(folder, MAX_DEPTH)) {
            return files.limit(MAX_FILES)
                    .map(file -> folder.relativize(file).toString())
                    .filter(path -> path.contains("/") && path.replace("/", "").equals(name.replaceFirst("^\\.", "")))
                    .findFirst();
        } catch (IOException | UncheckedIOException e) {
            return Optional.empty(); // there is no such folder, or nobody may read it
        }
    }
}
