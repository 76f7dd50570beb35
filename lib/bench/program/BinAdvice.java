package bench.program;

import module java.base;
import bench.base.Context;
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
            throw new BuildException(
                    "--bin: there is no readable file " + file.normalize() + FileSuggestion.forMissing(file));
        }
    }

    static void requireExecutable(Path file, Context context) {
        if (!Files.exists(file)) {
            throw new BuildException("--bin: there is no file " + file.normalize() + FileSuggestion.forMissing(file));
        }
        if (Files.isDirectory(file)) {
            Optional<MavenOrGradleProject> project = MavenOrGradleProject.in(file.normalize());
            String advice = project.isPresent() ? ". " + project.get().adviceOnFolder(context) : "";
            throw new BuildException("--bin: " + file.normalize() + " is a folder" + advice);
        }
        Optional<String> problem =
                StartProblems.findInFile(file, context).or(() -> StartProblems.interpreterNotOnPath(file, context));
        if (problem.isPresent()) {
            throw new BuildException("--bin: " + file.normalize() + problem.get());
        }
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
        return new BuildException(missing + FileSuggestion.forMissing(file));
    }
}
